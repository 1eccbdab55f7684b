import { stepFiles } from '#bundle/runbook/stepFiles.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { filesByHost } from '../changedFiles.ts';
import { fieldsOf, itemsOf, putFile, type HostItems } from './hostItems.ts';
import { mount, runCommands } from './runCommands.ts';
import { runningStateOf } from './runningStateOf.ts';

/** The items of each host, and those that the hosts of GlusterFS share. */
export type SystemState = ReadonlyMap<ElementId, HostItems>;

/** Stands for all GlusterFS pools among the hosts of a state. */
export const POOL = '';

/** What the hosts have once the bundle of a design has run. */
export function deployedState(side: ChangeSide, hostIds: readonly ElementId[]): SystemState {
  const { deployment, hostNames } = side;
  const files = new Map([...side.files, ...stepFiles(deployment, hostNames).map((file) => [file.path, file] as const)]);
  const pool = poolItems(side);
  const state = new Map([[POOL, pool], ...hostIds.map((id): [ElementId, HostItems] => [id, new Map()])]);
  const on = (id: ElementId): HostItems => state.get(id) ?? new Map();
  for (const { hostId, path, file } of filesByHost(side).values()) putFile(on(hostId), path, file.lines);
  for (const { hostIds: ids, packages, elementIds } of deployment.packages)
    for (const id of ids)
      for (const name of packages) on(id).set(`package ${name}`, { value: 'installed', ownerIds: elementIds });
  for (const { hostId, protocol, ports, from, elementIds } of deployment.ports)
    for (const source of from)
      on(hostId).set(`port ${protocol} ${ports} ${source}`, { value: 'open', ownerIds: elementIds });
  const notify = (): void => undefined;
  for (const { stage, run, installs, hostIds: ids, elementIds } of deployment.steps) {
    if (stage !== 'data-mount-points' && stage !== 'start-services' && !(stage === 'libvirt' && installs)) continue;
    for (const id of ids) {
      const items: HostItems = new Map();
      runCommands(run, { host: hostNames.get(id) ?? '', items, pool, files, notify });
      for (const [key, item] of items) on(id).set(key, { ...item, ownerIds: elementIds });
    }
  }
  for (const items of state.values())
    for (const [point, { value }] of itemsOf(items, 'fstab')) if (isAutomatic(value)) mount(point, { items, notify });
  // The imported mount point of a brick is a fact, whatever the generators make of it.
  for (const { serverId, mount: own, elementIds } of runningStateOf(side).bricks)
    if (own && own.point !== '/' && !on(serverId).has(`mount ${own.point}`))
      on(serverId).set(`mount ${own.point}`, { value: own.device, ownerIds: elementIds });
  return state;
}

export function isAutomatic(fstabLine: string): boolean {
  return !(fieldsOf(fstabLine)[3] ?? '').split(',').includes('noauto');
}

function poolItems(side: ChangeSide): HostItems {
  const { peers, bricks } = runningStateOf(side);
  return new Map([
    ...peers.map(({ name, elementIds }) => [`peer ${name}`, { value: '', ownerIds: elementIds }] as const),
    ...bricks.map(({ name, elementIds }) => [`brick ${name}`, { value: '', ownerIds: elementIds }] as const),
  ]);
}
