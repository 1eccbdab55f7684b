import { FenceDevice } from '../../src/kinds/cluster/index.ts';
import type { Guest } from '../hosts/guest.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { isSbd } from '../plan/whyUnsupported.ts';

function sbdGuests({ analysis: { index } }: LabPlan, guests: readonly Guest[]): readonly Guest[] {
  return index.all(FenceDevice).some(isSbd) ? guests.filter(({ plan }) => plan.isClusterNode) : [];
}

/** Provides the watchdog device that the bundle lists as a prerequisite of SBD. */
export async function loadSoftdog(plan: LabPlan, guests: readonly Guest[]): Promise<void> {
  const command = 'echo softdog >/etc/modules-load.d/lab.conf && modprobe softdog';
  await Promise.all(sbdGuests(plan, guests).map((guest) => guest.run(command)));
}

/** The hostnames whose SBD slot holds a fencing message. A killed node cannot react to it, and clears it when it boots. */
export async function poisonedHosts(plan: LabPlan, guests: readonly Guest[]): Promise<readonly string[]> {
  if (!plan.analysis.index.all(FenceDevice).some((device) => isSbd(device) && device.diskIds?.length)) return [];
  const guest = sbdGuests(plan, guests)
    .filter(({ isRunning }) => isRunning)
    .toSorted((a, b) => a.startedAt - b.startedAt)[0];
  const listed = await guest?.attempt('. /etc/default/sbd && sbd -d "${SBD_DEVICE%%;*}" list', { seconds: 30 });
  return [...(listed?.stdout ?? '').matchAll(/^\d+\s+(\S+)\s+(?:reset|off)\b/gm)].map(([, host = '']) => host);
}
