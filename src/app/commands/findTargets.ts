import { allow, type Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { referencesIn } from '#core/model/reference.ts';
import { DROP_NOT_SUPPORTED } from '#engine/createGestures.ts';
import { engine } from '#engine/editorEngine.ts';
import type { TargetList } from '../state/elementUi.ts';
import { qualifiedName, targetsOf } from '../state/referenceTargets.ts';
import { isLabel } from '../state/validateName.ts';
import { wrapInContainer } from './wrapInContainer.ts';

/** A row in the dialog that lists what an element can be linked to or moved into, or what can be added to it. */
export interface Target {
  readonly key: string;
  readonly label: string;
  readonly verdict: Verdict;
  /** The target element. Undefined for the top level, and for an element that is yet to be added. */
  readonly targetId?: ElementId;
}

/** Lists the targets for an element and the `others` selected with it. Omits targets for which no element kind defines an action. */
export function findTargets(
  design: Design,
  elementId: ElementId,
  purpose: TargetList['purpose'],
  others: readonly ElementId[] = [],
): readonly Target[] {
  const targets = find(design, elementId, purpose, others);
  return targets
    .filter(({ verdict }) => verdict.ok || (verdict.why !== DROP_NOT_SUPPORTED && !verdict.isUnrelated))
    .flatMap(withRowPerChoice);
}

function withRowPerChoice(target: Target): readonly Target[] {
  const choices = target.verdict.ok ? target.verdict.choices : undefined;
  return choices?.map((verdict, at) => ({ ...target, key: `${target.key} ${at}`, verdict })) ?? [target];
}

function find(
  design: Design,
  elementId: ElementId,
  purpose: TargetList['purpose'],
  others: readonly ElementId[],
): readonly Target[] {
  switch (purpose) {
    case 'add':
      return additions(design, elementId);
    case 'follow':
      return neighbors(design, elementId);
    case 'surround':
      return surroundings(design, [elementId, ...others]);
    default:
      return places(design, elementId, purpose);
  }
}

function places(design: Design, elementId: ElementId, purpose: 'link' | 'arrow' | 'move'): Target[] {
  const { index } = engine.analyze(design);
  const moveTo = (id: ElementId | undefined): Verdict => engine.dropVerdict(design, { move: elementId }, id);
  const drawLine = purpose === 'link' ? engine.connectVerdict : engine.arrowVerdict;
  const tree = engine.nesting(design);
  // An address, a membership or a path stands for its server, which is listed itself.
  const isListed = (element: ElementBase): boolean =>
    tree.node(element.id) !== undefined || !('serverId' in element) || element.type === index.get(elementId)?.type;
  const others = index.elements
    .filter((element) => element.id !== elementId && (tree.node(element.id) || !isLabel(element)) && isListed(element))
    .map((element) => ({
      key: element.id,
      targetId: element.id,
      label: qualifiedName(index, element),
      verdict: purpose === 'move' ? moveTo(element.id) : drawLine(design, elementId, element.id),
    }));
  // Links that configure something come before plain lines.
  const isLine = ({ verdict }: Target): number => Number(verdict.ok && verdict.isLine === true);
  if (purpose !== 'move') return others.toSorted((a, b) => isLine(a) - isLine(b));
  return [...others, { key: 'top level', label: 'Top level', verdict: moveTo(undefined) }];
}

/** The palette items that the element accepts, and the further additions in its menu. */
function additions(design: Design, elementId: ElementId): Target[] {
  const items = engine.palette.map((item) => ({
    key: `item ${item.id}`,
    label: item.label,
    verdict: engine.dropVerdict(design, { new: item.id }, elementId),
  }));
  const known = new Set(items.flatMap(({ key, verdict }) => (verdict.ok ? [key] : [])));
  const actions = engine
    .actions(design, elementId)
    .filter(({ id }) => !known.has(`item ${id.replace(/^add-/, '')}`))
    .map(({ id, label, edit }): Target => ({ key: `action ${id}`, label, verdict: { ok: true, label, edit } }));
  return [...items, ...actions];
}

/** The linked elements, as navigation targets that make no edit. */
function neighbors(design: Design, elementId: ElementId): Target[] {
  const { index } = engine.analyze(design);
  const elements = linkTargets(design, elementId).flatMap((id) => index.get(id) ?? []);
  return targetsOf(index, elements).map(({ id, label, group }) => ({
    key: id,
    targetId: id,
    label,
    verdict: allow(group, (same) => same),
  }));
}

/** The palette items that can be wrapped around the elements as a new container. */
function surroundings(design: Design, ids: readonly ElementId[]): Target[] {
  // A tier changes what the elements mean, so it is the last choice.
  const items = engine.palette.toSorted((a, b) => Number(a.id === 'tier') - Number(b.id === 'tier'));
  return items.flatMap((item) => {
    const around = wrapInContainer(design, ids, item);
    if (!around) return [];
    return [
      { key: item.id, label: item.label, targetId: around.aroundId, verdict: allow(around.label, () => around.design) },
    ];
  });
}

/** The elements that storage lines connect to an element or its parts. If there are none, the elements related to it by references. */
export function linkTargets(design: Design, id: ElementId): readonly ElementId[] {
  const { diagram, index } = engine.drawSections(engine.analyze(design)).sectionOf(id);
  const rows = new Map(diagram.cards.cards.flatMap((card) => card.rows.map((row) => [row.id, row.elementId] as const)));
  const own = new Set([id, ...(engine.nesting(design).node(id) ? [] : index.children(id).map((part) => part.id))]);
  const ends = diagram.cards.links.flatMap(({ elementId, meaning, from, to }) => {
    const both = [from, to].map(({ cardId, rowId }) => rows.get(rowId ?? '') ?? cardId);
    return meaning !== 'network' && (own.has(elementId) || both.includes(id)) ? both : [];
  });
  const found = new Set(ends.length > 0 ? ends : relationsOf(design, id));
  found.delete(id);
  return [...found];
}

function relationsOf(design: Design, id: ElementId): readonly ElementId[] {
  const { index } = engine.analyze(design);
  const element = index.get(id);
  const uses = element ? referencesIn(element, engine.catalog.get(element.type)?.references ?? []) : [];
  return [...uses.map(({ targetId }) => targetId), ...index.referrers(id).map((referrer) => referrer.element.id)];
}
