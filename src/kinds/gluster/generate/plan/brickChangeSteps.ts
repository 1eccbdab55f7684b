import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { factsOn } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { toleratedBrickLosses } from '../../model/toleratedBrickLosses.ts';
import { brickFstabLine } from '../config/prepareScript.ts';
import { command, RELOAD_UNITS } from './command.ts';
import { brickDirectory, prepareScriptOf } from './diskSteps.ts';
import type { LayoutChange, NewBrick, Replacement } from './layoutChange.ts';
import { brickNeeds, RANKS, VOLUME_STAGE } from './order.ts';
import type { VolumeChange } from './volumeChange.ts';
import { describeDevice } from './volumeState.ts';

/** Replaces bricks one at a time, then adds the replicas or arbiters, and then the new sets. */
export function brickChangeSteps(change: VolumeChange, context: ChangeContext): readonly ChangeStep[] {
  const { layout } = change;
  if (!layout) return [];
  const needing = (bricks: readonly NewBrick[], step: ChangeStep): ChangeStep => ({
    ...step,
    needs: [
      ...brickNeeds(change.to.volume.poolId, context),
      ...bricks.flatMap(({ brick }) => factsOn([brick.serverId], brickDirectory(brick.path))),
    ],
  });
  const { replacements, replicas, added } = layout;
  return [
    ...replacements.map((one) => needing([one.next], replaceStep(one, change, context))),
    ...(replicas.length > 0 ? [needing(replicas, replicaStep(layout, change))] : []),
    ...(added.length > 0 ? newSetSteps(added, change).map((step) => needing(added, step)) : []),
  ];
}

const textsOf = (bricks: readonly { readonly text: string }[]): readonly string[] => bricks.map(({ text }) => text);

function healedTest(name: string, bricks: readonly string[]): string {
  return command('gluster_retry', '60', 'gluster_heal', name, ...bricks);
}

function replaceStep(replacement: Replacement, { from }: VolumeChange, context: ChangeContext): ChangeStep {
  const { old, next } = replacement;
  const name = from.volume.volumeName;
  const isSwap = next.site === 'swapped-disk';
  const isBlank = context.blankIds.has(old.brick.backingId ?? '');
  const kept = isSwap
    ? `on ${describeDevice(old, context.before)}, which is unmounted`
    : `in ${old.text}, and its disk stays mounted until you remove it`;
  return {
    ...VOLUME_STAGE,
    rank: RANKS.replacement,
    title: isSwap
      ? `Move the brick ${old.text} of ${name} to ${next.device}`
      : `Replace the brick ${old.text} of ${name} with ${next.text}`,
    impact: 'degraded',
    explanation: `The set lacks one brick until the new one is healed, and the step waits for that.${isBlank ? '' : ` The old data stays ${kept}.`} If the old brick is offline, the step requires CONFIRM=${name}.`,
    hostIds: [next.brick.serverId],
    commands: [
      ...(isSwap ? swapCommands(name, replacement) : replaceCommands(name, replacement)),
      command('gluster_wait_for_heal', name, next.text),
    ],
    check: healedTest(name, [next.text]),
    undo: isSwap
      ? [command('gluster_undo_reset', name, next.text, next.device, next.mountPoint)]
      : 'The old brick misses all later writes. To go back, plan another replacement with an empty brick.',
    events: [lossOf(replacement, toleratedBrickLosses(from.volume), context)],
    elementIds: [...new Set([old.brick.id, next.brick.id])],
  };
}

/** The simulation loses data only with a disk. A disk that has other users stays, unless the brick has no copy. */
function lossOf({ old: { brick } }: Replacement, tolerated: number, { before }: ChangeContext): ScenarioEvent {
  const diskId: ElementId = brick.backingId ?? brick.id;
  const isShared = before.index.referrers(diskId).length > 1;
  return { type: 'fail', elementId: isShared && tolerated > 0 ? brick.id : diskId };
}

function unless(test: string, commands: readonly string[]): string {
  return [`if ! ${test}; then`, ...commands.map((one) => `  ${one}`), 'fi'].join('\n');
}

function replaceCommands(name: string, { old, next, others }: Replacement): readonly string[] {
  const isLocal = old.brick.serverId === next.brick.serverId;
  return [
    unless(command('gluster_has_brick', name, next.text), [
      command('gluster_need_new_brick', next.brick.path),
      ...(isLocal ? [command('gluster_need_space', old.brick.path, next.brick.path)] : []),
      command('gluster_need_copies', name, old.text, ...textsOf(others)),
      command('gluster_change_bricks', 'replace-brick', name, old.text, next.text, 'commit', 'force'),
    ]),
  ];
}

/** replace-brick requires another path, so a brick that keeps its path is reset (gluster(8), volume reset-brick). */
function swapCommands(name: string, { next, others }: Replacement): readonly string[] {
  const { text, device, mountPoint, brick } = next;
  const reset = (...words: readonly string[]): string =>
    command('gluster_cli', 'volume', 'reset-brick', name, text, ...words);
  return [
    unless('[ -e "$WORK/stopped" ]', [
      command('gluster_need_copies', name, text, ...textsOf(others)),
      command('gluster_keep_brick', name, text, mountPoint),
      reset('start'),
      ': >"$WORK/stopped"',
    ]),
    `${command('gluster_is_mounted', device, mountPoint)} || ${command('gluster_unmount', mountPoint)}`,
    command('set_line', '/etc/fstab', '2', mountPoint, brickFstabLine(next).text),
    RELOAD_UNITS,
    `CONFIRM='' bash "$BUNDLE/${prepareScriptOf(next)}"`,
    unless(`${command('gluster_is_online', name, text)} >/dev/null`, [
      command('gluster_need_new_brick', brick.path),
      reset(text, 'commit', 'force'),
    ]),
    ': >"$WORK/committed"',
  ];
}

function addCommand(name: string, layout: readonly string[], bricks: readonly string[]): string {
  return unless(command('gluster_has_brick', name, bricks[0] ?? ''), [
    command('gluster_change_bricks', 'add-brick', name, ...layout, ...bricks),
  ]);
}

function replicaStep({ replicas, added }: LayoutChange, { from, to, hostId }: VolumeChange): ChangeStep {
  const name = to.volume.volumeName;
  const bricks = textsOf(replicas);
  const isArbiter = to.volume.form === 'arbiter';
  const size = from.volume.setSize;
  const remove = command('gluster_cli', 'volume', 'remove-brick', name, 'replica', `${size}`, ...bricks, 'force');
  // The positions of all bricks can change with the set size.
  const moved = [...from.sets, ...to.sets.slice(0, from.sets.length)].flat().map(({ brick }) => brick.id);
  return {
    ...VOLUME_STAGE,
    rank: RANKS.replica,
    title: `Add the ${isArbiter ? 'arbiter' : 'replica'}${bricks.length > 1 ? 's' : ''} ${bricks.join(', ')} to ${name}`,
    impact: 'degraded',
    explanation: `A write then requires a majority of a set, so the existing bricks must stay online until the new one is healed. The step waits for that.`,
    hostIds: [hostId],
    commands: [
      addCommand(name, ['replica', `${size + 1}`, ...(isArbiter ? ['arbiter', '1'] : [])], bricks),
      command('gluster_wait_for_heal', name, ...bricks),
    ],
    check: healedTest(name, bricks),
    undo:
      added.length > 0
        ? 'The new sets have the new size too, and a volume cannot mix sizes.'
        : [`! ${command('gluster_has_brick', name, bricks[0] ?? '')} || ${remove}`],
    elementIds: [...new Set([to.volume.id, ...moved])],
  };
}

function newSetSteps(added: readonly NewBrick[], { from, to, hostId }: VolumeChange): readonly ChangeStep[] {
  const name = to.volume.volumeName;
  const bricks = textsOf(added);
  const count = to.sets.length - from.sets.length;
  return [
    {
      ...VOLUME_STAGE,
      rank: RANKS.newSet,
      title: `Add ${count > 1 ? `${count} sets` : 'a set'} to ${name}: ${bricks.join(', ')}`,
      impact: 'none',
      explanation: 'Existing files stay on their bricks.',
      hostIds: [hostId],
      commands: [addCommand(name, [], bricks)],
      check: command('gluster_retry', '60', 'gluster_is_online', name, ...bricks),
      undo: `Clients can store files on the new bricks at once. To move them off, run gluster volume remove-brick ${name} with "start", and with "commit" when it has completed.`,
      elementIds: added.map(({ brick }) => brick.id),
    },
    manualStep('last', {
      title: `Rebalance ${name}`,
      explanation: `Until then, only new directories use the new bricks. Run "gluster volume rebalance ${name} start" at a quiet time, and follow it with "gluster volume rebalance ${name} status". The script does not start it, because it moves data and can slow down clients for hours.`,
      hostIds: [hostId],
      elementIds: [],
    }),
  ];
}
