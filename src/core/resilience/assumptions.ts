import {
  COMPONENT_CLASSES,
  RECOVERY_KEYS,
  type Assumptions,
  type ComponentClass,
  type RecoveryKey,
} from '../model/assumptions.ts';
import type { Design } from '../model/design.ts';

/** The default MTBF and MTTR of each component class. They are round planning values, not measurements. */
export const COMPONENTS: Readonly<
  Record<ComponentClass, { readonly label: string; readonly mtbf: number; readonly mttr: number }>
> = {
  server: { label: 'Server', mtbf: 8_760, mttr: 8 },
  osDisk: { label: 'OS disk', mtbf: 500_000, mttr: 8 },
  disk: { label: 'Data disk', mtbf: 500_000, mttr: 24 },
  raid: { label: 'Redundant RAID', mtbf: 10_000_000, mttr: 24 },
  link: { label: 'Server link', mtbf: 200_000, mttr: 4 },
  network: { label: 'Network without specified switches', mtbf: 40_000, mttr: 4 },
  switch: { label: 'Switch', mtbf: 40_000, mttr: 4 },
  powerFeed: { label: 'Power feed', mtbf: 10_000, mttr: 2 },
  hypervisor: { label: 'Hypervisor', mtbf: 8_760, mttr: 8 },
  enclosure: { label: 'Enclosure', mtbf: 200_000, mttr: 24 },
  rack: { label: 'Rack', mtbf: 175_200, mttr: 8 },
  room: { label: 'Room', mtbf: 175_200, mttr: 24 },
  site: { label: 'Site', mtbf: 175_200, mttr: 48 },
  siteLink: { label: 'Connection of a site', mtbf: 20_000, mttr: 4 },
  array: { label: 'Array or filer pair', mtbf: 160_000, mttr: 8 },
  controller: { label: 'Controller or single filer head', mtbf: 80_000, mttr: 8 },
  path: { label: 'SAN path', mtbf: 200_000, mttr: 4 },
  fenceDevice: { label: 'Fence device', mtbf: 100_000, mttr: 24 },
  box: { label: 'Box without a stated availability', mtbf: 8_760, mttr: 8 },
};

export const RECOVERY: Readonly<
  Record<RecoveryKey, { readonly label: string; readonly unit: string; readonly value: number }>
> = {
  coveragePercent: { label: 'Failovers that succeed', unit: '%', value: 99 },
  manualRecoveryHours: { label: 'Recovery from a failed failover', unit: 'h', value: 1 },
  fencingSeconds: { label: 'Fence agent', unit: 's', value: 10 },
  stopSeconds: { label: 'Stopping a resource group', unit: 's', value: 10 },
  promoteSeconds: { label: 'DRBD promotion', unit: 's', value: 3 },
  fenceHandlerSeconds: { label: 'DRBD fence-peer handler', unit: 's', value: 2 },
  mountSeconds: { label: 'Mount and journal replay', unit: 's', value: 5 },
  startSeconds: { label: 'Start of one service', unit: 's', value: 10 },
  nfsStartSeconds: { label: 'Start of the kernel NFS server', unit: 's', value: 15 },
  clientSeconds: { label: 'Client reconnection', unit: 's', value: 3 },
  resyncPercent: { label: 'Share of the link for a resync', unit: '%', value: 30 },
};

export const DEFAULT_ASSUMPTIONS = Object.fromEntries([
  ...COMPONENT_CLASSES.flatMap((name) => [
    [`${name}MtbfHours`, COMPONENTS[name].mtbf],
    [`${name}MttrHours`, COMPONENTS[name].mttr],
  ]),
  ...RECOVERY_KEYS.map((key) => [key, RECOVERY[key].value]),
]) as Assumptions;

export function assumptionsOf(design: Design): Assumptions {
  return { ...DEFAULT_ASSUMPTIONS, ...design.assumptions };
}
