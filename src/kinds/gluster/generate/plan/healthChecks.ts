import type { HealthCheck } from '#bundle/plan/changeStep.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { command } from './command.ts';
import type { VolumeChange } from './volumeChange.ts';
import { namesOfPeer } from './volumeState.ts';

/** Peers are connected, bricks are online and no heal is pending. A brick that the plan replaces may have failed, and so may the servers in `exemptIds`. */
export function healthChecks(
  { from, to, layout, hostId }: VolumeChange,
  exemptIds: readonly ElementId[],
  { before }: ChangeContext,
): HealthCheck[] {
  const name = from.volume.volumeName;
  const replaced = (layout?.replacements ?? []).map(({ old }) => old);
  const leaving = exemptIds.flatMap((id) => namesOfPeer(id, before));
  const check = (title: string, test: string): HealthCheck => ({ title, hostIds: [hostId], test });
  const peers = check(`The peers of ${name} are connected`, command('gluster_are_connected', ...leaving));
  // After a change by hand, the bricks are those of the target.
  const remaining = new Set(to.sets.flat().map(({ text }) => text));
  const staying = from.sets.map((set) => set.filter((one) => !replaced.includes(one) && remaining.has(one.text)));
  const online = staying.flat().map(({ text }) => text);
  if (from.volume.started === 'no' || to.volume.started === 'no') return [peers];
  const isHealed = (...bricks: readonly string[]): string =>
    command('gluster_retry', '15', 'gluster_heal', name, ...bricks);
  const untouched = staying.flatMap((set, at) =>
    from.sets[at]?.some((one) => replaced.includes(one)) ? [] : (set[0]?.text ?? []),
  );
  const healed = [
    ...(untouched.length > 0 ? [isHealed(...untouched)] : []),
    ...replaced.map(({ text }) => `{ ! ${command('gluster_is_online', name, text)} >/dev/null || ${isHealed(text)}; }`),
  ];
  const hasCopies = from.sets.some((set) => set.length > 1) && healed.length > 0;
  return [
    peers,
    check(`The bricks of ${name} are online`, command('gluster_is_online', name, ...online)),
    ...(hasCopies ? [check(`${name} has no entries pending heal`, healed.join(' && '))] : []),
  ];
}
