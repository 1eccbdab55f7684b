import * as fc from 'fast-check';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { allow, withSubject, type Allowed, type Verdict } from '../../src/core/edits/verdict.ts';
import type { Design } from '../../src/core/model/design.ts';
import { applyFix, fixesOf } from '../../src/core/rules/fixDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { generate } from './generate.ts';

export const GESTURE_SORTS = ['drop', 'move', 'link', 'action', 'line', 'fix', 'delete', 'paste', 'field'] as const;
type Sort = (typeof GESTURE_SORTS)[number];

/** Values to type, for the fields that other values follow. */
const TYPED = { cidr: '172.20.5.0/24', hostName: 'typed', path: '/typed' };

/**
 * The gestures of a sort that the editor allows, with each meaning that they offer. Next steps are among the drops, links and actions. If there are
 * more than `most`, the seed selects them.
 */
export function offeredGestures(design: Design, sort: Sort, most = Infinity): readonly Allowed[] {
  const attempts = attemptsAt(design, sort);
  const [keys = []] = generate(
    fc.noBias(fc.array(fc.nat(), { minLength: attempts.length, maxLength: attempts.length })),
    1,
  );
  const found: Allowed[] = [];
  for (const at of [...attempts.keys()].sort((a, b) => keys[a]! - keys[b]!)) {
    if (found.length >= most) break;
    found.push(...[attempts[at]!()].flat().flatMap((verdict) => (verdict.ok ? (verdict.choices ?? [verdict]) : [])));
  }
  return found;
}

export function applied(design: Design, { edit }: Pick<Allowed, 'edit'>): Design {
  return edit(design, sequentialIds(design.elements));
}

type Attempt = () => Verdict | readonly Verdict[];

function attemptsAt(design: Design, sort: Sort): readonly Attempt[] {
  const ids = Object.keys(design.elements);
  const boxIds = ids.filter((id) => engine.nesting(design).node(id));
  const everywhere = (items: readonly string[], attempt: (item: string, targetId?: string) => Verdict): Attempt[] =>
    items.flatMap((item) => [undefined, ...boxIds].map((targetId) => () => attempt(item, targetId)));
  const runChecks = (one: Design) => engine.analyze(one).findings;
  const attempts: Record<Sort, () => readonly Attempt[]> = {
    drop: () =>
      everywhere(
        engine.palette.map(({ id }) => id),
        (item, to) => engine.dropVerdict(design, { new: item }, to),
      ),
    move: () => everywhere(boxIds, (id, to) => engine.dropVerdict(design, { move: id }, to)),
    link: () => everywhere(boxIds, (id, to = '') => engine.connectVerdict(design, id, to)),
    action: () => ids.map((id) => () => engine.actions(design, id).map(({ label, edit }) => allow(label, edit))),
    line: () =>
      engine.draw(engine.analyze(design), []).arrows.map(({ elementId, alsoIds = [], key = '' }) => () => {
        const line = engine.line(design, { elementIds: [elementId, ...alsoIds], key });
        return [
          ...(line?.actions ?? []).map(({ label, edit }) => allow(label, edit)),
          ...(line?.remove ? [allow(`Delete ${line.title}`, line.remove)] : []),
          ...boxIds.flatMap((id) =>
            ([0, 1] as const).flatMap((end) => line?.moveEnd?.(end, design.elements[id]!) ?? []),
          ),
        ];
      }),
    fix: () =>
      runChecks(design)
        .flatMap(fixesOf)
        .map((fix) => () => allow(fix.label, (current, newId) => applyFix(current, fix, { newId, runChecks }))),
    delete: () => ids.map((id) => () => engine.removeVerdict(design, [id])),
    paste: () =>
      everywhere(boxIds, (id, into) =>
        withSubject(engine.pasteVerdict(design, engine.copy(design, [id]), { into }), {
          copiedTypes: [design.elements[id]!.type],
        }),
      ),
    field: () =>
      ids.flatMap((id) =>
        Object.entries(TYPED)
          .filter(([field]) => field in design.elements[id]!)
          .map(
            ([field, value]) =>
              () =>
                engine.fieldVerdict(design, id, field, value),
          ),
      ),
  };
  return attempts[sort]();
}
