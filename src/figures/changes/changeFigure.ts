import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { calloutIdOf, isCallout, keyNames, mapKey, type Appearance } from '#core/model/appearance.ts';
import { shownTitle, type View } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { settingsOf } from '#core/model/views.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { filterCards } from '#diagram/cards/filterCards.ts';
import { elementsIn } from '#diagram/model/cardDiagram.ts';
import { partsRepresenting } from '#diagram/model/partsRepresenting.ts';
import { patchDiagram } from '#diagram/model/patchDiagram.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { figureOf, type Figure, type FigureEngine } from '../figure.ts';
import { CONFIG_LIMIT, type Change, type ChangeSide, type ComparedDesigns } from './comparedDesigns.ts';
import { overlayCards } from './overlayCards.ts';
import { LEGEND, showMarks } from './showMarks.ts';

export type ChangeEngine = FigureEngine & Pick<EditorEngine, 'reveal'>;

/** Longer values are left to the list of differences. */
const MAX_VALUES_LENGTH = 24;
/** A larger figure shows only the independent groups that have a change. */
const MOST_CARDS = 20;

/** One figure of both designs in the workbench style, with the changes marked. Each change is on a part, or else in a note. */
export function changeFigure(engine: ChangeEngine, compared: ComparedDesigns, pageWidth: number): Figure {
  const { before, after, changes } = compared;
  // Configuration files describe only a part of a design.
  const [base, other] = after.isConfig && !before.isConfig ? [before, after] : [after, before];
  const isPartial = before.isConfig || after.isConfig;
  // No id of the base has an underscore.
  const otherIds = new Map(
    other.analysis.index.elements.map(({ id }) => [id, other.partners.get(id) ?? `${id}_other`]),
  );
  const idIn = (side: ChangeSide, id: ElementId): ElementId => (side === base ? id : (otherIds.get(id) ?? id));
  const changedIn = (side: ChangeSide): ElementId[] =>
    changes.flatMap(
      ({ element, side: own }) => (element && (own === side ? element.id : own.partners.get(element.id))) ?? [],
    );

  const { hiddenLayers } = [base, other].reduce(
    (view, side) => engine.reveal({ ...side.analysis.design, view }, changedIn(side)).view,
    base.analysis.design.view,
  );
  const draw = (side: ChangeSide): Figure => {
    // The author's rows have no room for the other design, and do not wrap to the page.
    const { clients, grid: _grid, positions: _positions, ...settings } = settingsOf(base.analysis.design.view);
    const view: View = {
      ...settings,
      ...(clients === 'separate' && { clients }),
      hiddenLayers,
      pageWidth,
      appearance: appearanceFor(side, base, new Set(changedIn(side))),
    };
    return figureOf(engine, side.analysis.design, view, { style: 'workbench', hasBadges: false });
  };
  const figure = draw(base);
  const reported = new Set(changes.flatMap(({ element, side }) => (element ? idIn(side, element.id) : [])));
  const ownIds = new Map([...otherIds].map(([own, aligned]) => [aligned, own]));
  const overlay = overlayCards(
    figure.diagram.cards,
    changes.length === 0 ? figure.diagram.cards : draw(other).diagram.cards,
    {
      idOf: (id) => (changes.length === 0 ? id : otherIds.get(id)),
      markOf: (id, isInBase) => {
        const side = isInBase ? base : other;
        const owners = ancestorsOf(side.analysis.index, isInBase ? id : (ownIds.get(id) ?? id));
        const isReported =
          reported.has(id) || owners.some((one) => !side.partners.has(one.id) && reported.has(idIn(side, one.id)));
        return isPartial && !isReported ? undefined : side === after ? 'added' : 'removed';
      },
      comparesTexts: !isPartial,
    },
  );

  const drawn = elementsIn(overlay);
  const drawnOf = new Map(
    [base, other].map((side) => [
      side,
      new Set(side.analysis.index.elements.flatMap(({ id }) => (drawn.has(idIn(side, id)) ? id : []))),
    ]),
  );
  const placed = changes.map((change) => {
    const { side, element } = change;
    const ids = partsRepresenting(drawnOf.get(side) ?? drawn, side.analysis.index, element ? [element.id] : []);
    return { change, parts: [...ids].map((id) => ({ id: idIn(side, id), reason: reasonOf(change, id) })) };
  });
  const reasons = groupBy(
    placed.flatMap(({ parts }) => parts),
    ({ id }) => id,
  );
  const { footnotes, ...marked } = showMarks(
    overlay,
    new Map([...reasons].map(([id, all]) => [id, all.map(({ reason }) => reason)])),
  );
  const undrawn = placed.flatMap(({ change, parts }) => (parts.length === 0 ? reasonOf(change) : []));
  const whole = { ...figure.diagram.cards, ...marked };
  const affected = [base, other].flatMap((side) => inGroupsOf(changedIn(side), side).map((id) => idIn(side, id)));
  const cards =
    whole.cards.length > MOST_CARDS && reasons.size > 0
      ? filterCards(whole, new Set([...affected, ...reasons.keys()]))
      : whole;
  const notes = [
    changes.length === 0 ? 'No differences.' : LEGEND,
    ...footnotes,
    ...(isPartial ? [CONFIG_LIMIT] : []),
    ...(cards.cards.length < whole.cards.length ? ['Parts of the design without a change are left out.'] : []),
    ...(undrawn.length > 0 ? [`Not drawn: ${joinFirstNames([...new Set(undrawn)])}.`] : []),
  ];
  return {
    ...figure,
    diagram: patchDiagram(figure.diagram, {
      title: `${shownTitle(base.analysis.design)}: changes`,
      cards,
      types: {
        ...Object.fromEntries(other.analysis.index.elements.map(({ id, type }) => [idIn(other, id), type])),
        ...figure.diagram.types,
      },
      notes: notes.map((text) => ({ text })),
    }),
    warnings: [],
  };
}

/** The elements of the independent groups that some elements are in, without what groups share. */
function inGroupsOf(ids: readonly ElementId[], { analysis }: ChangeSide): ElementId[] {
  return [...new Set(ids.map((id) => analysis.groupOf(id)))].flatMap(({ index }) =>
    index.elements.flatMap(({ id, type }) => (index.catalog.get(type)?.isShared ? [] : id)),
  );
}

/** The author's labels and icons, and what is hidden and has not changed. Counterparts look as in the base. Notes are left out. */
function appearanceFor(
  side: ChangeSide,
  base: ChangeSide,
  changed: ReadonlySet<ElementId>,
): Record<string, Appearance> {
  const entriesOf = ({ analysis }: ChangeSide): [string, Appearance][] =>
    Object.entries(analysis.design.view.appearance ?? {});
  const isAlone = (owner: ChangeSide, key: string): boolean =>
    keyNames(key, (id) => owner.analysis.index.get(id) !== undefined && !owner.partners.has(id));
  const shared = entriesOf(base).flatMap(([key, look]): [string, Appearance][] =>
    isAlone(base, key) ? [] : [[side === base ? key : mapKey(key, (id) => base.partners.get(id)), look]],
  );
  const looks = [...shared, ...entriesOf(side).filter(([key]) => isAlone(side, key))].filter(
    ([key]) => !isCallout(key),
  );
  const { index } = side.analysis;
  const needed = new Set([...changed].flatMap((id) => [id, ...ancestorsOf(index, id).map((one) => one.id)]));
  return Object.fromEntries<Appearance>([
    ...looks.map(([key, { color: _color, hidden, ...look }]): [string, Appearance] => [
      key,
      hidden && !keyNames(key, (id) => needed.has(id)) ? { ...look, hidden } : look,
    ]),
    ...index.elements.flatMap(({ id, note }): [string, Appearance][] =>
      note ? [[calloutIdOf(id), { callout: true, hidden: true }]] : [],
    ),
  ]);
}

/** A change in a few words, for the part that is drawn for an element. */
function reasonOf(
  { change, typeLabel, element, fieldLabel = '', first = '', second = '' }: Change,
  drawnId?: ElementId,
): string {
  if (change !== 'changed') return element ? `${typeLabel} ${change}` : `configuration mistake ${typeLabel} ${change}`;
  const subject = !element || element.id === drawnId ? fieldLabel : `${fieldLabel} of ${element.name}`;
  return (first + second).length > MAX_VALUES_LENGTH && element
    ? `${subject} changed`
    : `${subject} from ${first} to ${second}`;
}
