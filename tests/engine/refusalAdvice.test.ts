import { expect, test } from 'vitest';
import { planDrop } from '#app/features/editing/planDrop.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Payload, Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { DROP_NOT_SUPPORTED } from '#engine/createGestures.ts';
import { engine } from '#engine/engine.ts';
import { dataMountOf, Service } from '#kinds/common/index.ts';
import { productionExamples } from '#templates/production/index.ts';
import { designOf } from '../support/designOf.ts';

interface Refusal {
  readonly design: Design;
  readonly payload: Payload;
  /** The box that has refused the drop. */
  readonly targetId: string;
  readonly why: string;
}

/** The refusals of each palette item and each box, dropped on each box and on the background. */
function refusalsIn(design: Design): Refusal[] {
  const tree = engine.nesting(design);
  const boxIds = Object.keys(design.elements).filter((id) => tree.node(id));
  const payloads = [...engine.palette.map(({ id }) => ({ new: id })), ...boxIds.map((id) => ({ move: id }))];
  return [undefined, ...boxIds].flatMap((id) => {
    const chain: string[] = [];
    for (let at = id; at !== undefined; at = tree.containerOf(at)) chain.push(at);
    return payloads.flatMap((payload) => {
      if ('move' in payload && chain.includes(payload.move)) return [];
      const { verdict, targetId = '' } = planDrop(design, { payload, chain, beforeIn: () => undefined });
      return verdict.ok ? [] : { design, payload, targetId, why: verdict.why };
    });
  });
}

const after = (design: Design, verdict: Verdict): Design =>
  verdict.ok ? verdict.edit(design, sequentialIds(design.elements)) : design;
const movedIn = ({ design, payload }: Refusal): ElementBase => design.elements[payload['move']]!;

function mountIdOf(refusal: Refusal): string {
  const { index } = engine.analyze(refusal.design);
  const service = index.find(Service, movedIn(refusal).id);
  return service ? dataMountOf(service, service.serverId, index)!.id : movedIn(refusal).id;
}

/** For each piece of advice: whether following it is allowed. */
const ADVICE: readonly (readonly [RegExp, (refusal: Refusal) => boolean])[] = [
  [
    /Link the mount to .* first\.$/,
    (one) => {
      const linked = after(one.design, engine.connectVerdict(one.design, mountIdOf(one), one.targetId));
      return engine.dropVerdict(linked, { move: mountIdOf(one) }, one.targetId).ok;
    },
  ],
  [
    /Move the mount to .* instead\.$/,
    (one) => engine.dropVerdict(one.design, { move: mountIdOf(one) }, one.targetId).ok,
  ],
  [
    /link (?:it to that server|the mount to .*)\.$/,
    (one) => engine.connectVerdict(one.design, movedIn(one).id, one.targetId).ok,
  ],
  [
    /delete the tiebreaker first\.$/,
    (one) => {
      const own = Object.values(one.design.elements).filter((part) => part['role'] === 'tie-breaker');
      const without = after(
        one.design,
        engine.removeVerdict(
          one.design,
          own.map(({ id }) => id),
        ),
      );
      return engine.connectVerdict(without, mountIdOf(one), one.targetId).ok;
    },
  ],
  [
    /Change one of the paths first\.$/,
    (one) => {
      const mounts = Object.values(one.design.elements).filter((other) => other['serverId'] === one.targetId);
      return mounts.every((other) => other['sourceId'] !== movedIn(one)['sourceId']);
    },
  ],
  [/(?:or|onto) the background\.$/, (one) => engine.dropVerdict(one.design, one.payload, undefined).ok],
  [
    /To add a second one, drop it onto the node\.$/,
    ({ design, payload }) =>
      Object.values(design.elements).some(
        (one) => one.type === 'member' && engine.dropVerdict(design, payload, one['serverId']).ok,
      ),
  ],
];

test.each([...engine.templates, ...productionExamples].map(({ id }) => id))(
  'the advice of each refused drop in %s works',
  (id) => {
    const refusals = refusalsIn(designOf(id));
    const wrong = refusals.filter(
      (one) => one.why === DROP_NOT_SUPPORTED || ADVICE.some(([advice, works]) => advice.test(one.why) && !works(one)),
    );
    expect(refusals).not.toEqual([]);
    expect([...new Set(wrong.map(({ payload, why }) => `${Object.values(payload).join()}: ${why}`))]).toEqual([]);
  },
);
