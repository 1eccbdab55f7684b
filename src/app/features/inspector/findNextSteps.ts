import { PALETTE_SECTIONS, type Action, type PaletteItem, type Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';

/** The most palette items to suggest. The same limit applies to links and actions together. */
const MAX_PER_SOURCE = 2;
/** A palette section with more applicable items than this offers too many choices, so none of them is suggested. */
const MAX_ALTERNATIVES = 5;
/** Link targets are searched among this many elements on either side, which limits the cost in large designs. */
const LINK_RANGE = 30;

/** The likely next edits of an element, and whether the palette has further items for it. */
export interface NextSteps {
  readonly steps: readonly Action[];
  readonly hasMoreItems: boolean;
}

/** Suggests a few of the additions and links that are allowed for an element. */
export function findNextSteps(design: Design, id: ElementId): NextSteps {
  const allowed = engine.palette.flatMap((item) =>
    toStep(`add-${item.id}`, engine.dropVerdict(design, { new: item.id }, id)).map((step) => ({ item, step })),
  );
  const contained = new Set(
    engine
      .nesting(design)
      .node(id)
      ?.children.map(({ icon }) => icon),
  );
  const isCrowded = ({ section }: PaletteItem): boolean =>
    allowed.filter(({ item }) => item.section === section).length > MAX_ALTERNATIVES;
  // Within a section, items that the element lacks come first. Items that it has follow in reverse, because the palette lists one-time items such
  // as the OS disk first.
  const rankOf = (item: PaletteItem): number =>
    contained.has(item.icon) ? engine.palette.length - engine.palette.indexOf(item) : 0;
  const ownActions = engine.actions(design, id);
  // Storage is of no use before it is mounted.
  const isFirst = (item: PaletteItem): number =>
    Number(item.id === 'mount' && ownActions.some((one) => one.id === 'mount'));
  const additions = allowed
    .filter(({ item }) => !isCrowded(item) && !WRAPPERS.includes(item.id))
    // Only the user knows what shares a hypervisor, a switch or a power feed.
    .filter(({ item }) => item.section !== 'Failure domains')
    .toSorted(
      (a, b) =>
        isFirst(b.item) - isFirst(a.item) || sectionOf(a.item) - sectionOf(b.item) || rankOf(a.item) - rankOf(b.item),
    )
    .filter(({ step }, at, all) => all.findIndex((other) => other.step.label === step.label) === at)
    .slice(0, MAX_PER_SOURCE)
    .map(({ step }) => step);
  const known = new Set(allowed.map(({ step }) => step.label));
  const actions = ownActions.filter(
    (action) => isAddition(action) && !allowed.some(({ step }) => step.id === action.id),
  );
  const others = [...actions, ...findLinks(design, id)].filter(({ label }) => !known.has(label) && known.add(label));
  // The best of each source comes first, because the inspector shows only the first two.
  const steps = [additions[0], others[0], additions[1], others[1]].filter((step) => step !== undefined);
  return { steps, hasMoreItems: allowed.length > additions.length };
}

/** These items fit around almost anything, so they are not suggested. */
const WRAPPERS: readonly string[] = ['frame', 'tier'];

function sectionOf({ section }: PaletteItem): number {
  return PALETTE_SECTIONS.indexOf(section);
}

export function isAddition({ id }: Action): boolean {
  return /^(add|replicate|grow)-/.test(id);
}

/** Suggests links to nearby elements of the same type, then from a leaf to containers. Links that only move the element are omitted. */
function findLinks(design: Design, id: ElementId): Action[] {
  const { elements } = engine.analyze(design).index;
  const at = elements.findIndex((element) => element.id === id);
  const type = elements[at]?.type;
  // Only the user knows which servers share a hypervisor, a switch or a power feed.
  if (type === 'failure-domain') return [];
  const tree = engine.nesting(design);
  const isContainer = (one: ElementId): boolean => tree.node(one)?.form === 'container';
  return elements
    .slice(Math.max(0, at - LINK_RANGE), at + LINK_RANGE + 1)
    .filter((target) => target.type === type || (isContainer(target.id) && !isContainer(id)))
    .toSorted((a, b) => Number(b.type === type) - Number(a.type === type))
    .flatMap((target) =>
      toStep(`link ${target.id}`, engine.connectVerdict(design, id, target.id)).filter(
        ({ label }) => !label.startsWith('Move '),
      ),
    );
}

/** A line is no next step, because one can be drawn to almost anything. Neither is an edit that the gesture would ask the user to confirm. */
function toStep(id: string, verdict: Verdict): Action[] {
  return verdict.ok && !verdict.isLine && !verdict.addsMissing && verdict.choices?.length !== 1
    ? [{ id, label: verdict.label, edit: verdict.edit }]
    : [];
}
