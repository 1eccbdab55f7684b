import { plainMeaning, type Action, type Payload, type Verdict } from '../../src/core/edits/verdict.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase, ElementId } from '../../src/core/model/element.ts';
import { engine } from '../../src/engine/engine.ts';

/** A design that is built as by hand: every step asks for a verdict first. Elements are named as "vdb on alice". */
export interface TestEditor {
  readonly design: Design;
  /** Drops an item of the palette; throws the reason if it is refused. Gives the first element that came into being. */
  drop(item: string, target?: string): ElementBase;
  move(moved: string, target?: string): void;
  link(from: string, to: string): void;
  /** Deletes elements, and returns the notice. */
  remove(...elements: string[]): string;
  duplicate(element: string): void;
  /** The meanings that a link offers in its menu. Empty if it asks nothing. */
  choices(from: string, to: string): string[];
  act(element: string, actionId: string): void;
  /** Fills a field as in the inspector; throws the reason if the value is refused. */
  fill(element: string, field: string, value: unknown): void;
  whyNotDrop(item: string, target?: string): string;
  whyNotMove(moved: string, target?: string): string;
  whyNotLink(from: string, to: string): string;
  actionIds(element: string): string[];
  find(name: string): ElementBase;
  all<T = Record<string, unknown>>(type: string): (ElementBase & T)[];
  errors(): string[];
}

/** Starts with an empty design, or with a template's. */
export function startEditor(design: Design = engine.newDesign('By hand')): TestEditor {
  let current = design;
  let count = 0;
  const newId = (type: string): ElementId => `${type}-n${(count += 1)}`;

  const find = (name: string): ElementBase => {
    const elements = engine.analyze(current).index.elements;
    const [short = '', server] = name.split(' on ');
    const onServer = (element: ElementBase): boolean => {
      if (server === undefined) return true;
      const home = current.elements[String((element as unknown as Record<string, unknown>)['serverId'])];
      return home?.name === server;
    };
    const isCalled = (element: ElementBase): boolean =>
      element.name === short || (element as unknown as Record<string, unknown>)['device'] === `/dev/${short}`;
    const found =
      elements.find((element) => element.id === name) ??
      elements.find((element) => element.name === name && !['member', 'gluster-peer'].includes(element.type)) ??
      elements.find((element) => isCalled(element) && onServer(element));
    if (!found) throw new Error(`There is no "${name}".`);
    return found;
  };
  const idOf = (name: string | undefined): ElementId | undefined => (name === undefined ? undefined : find(name).id);
  const carryOut = (verdict: Verdict): ElementBase | undefined => {
    if (!verdict.ok) throw new Error(verdict.why);
    const before = current;
    current = verdict.edit(current, newId);
    const added = Object.keys(current.elements).find((id) => !before.elements[id]);
    return added === undefined ? undefined : current.elements[added];
  };
  const why = (verdict: Verdict): string => (verdict.ok ? `allowed: ${verdict.label}` : verdict.why);
  const dropping = (payload: Payload, target?: string): Verdict => engine.dropVerdict(current, payload, idOf(target));
  const linking = (from: string, to: string): Verdict => engine.connectVerdict(current, find(from).id, find(to).id);
  const actionsOf = (element: string): readonly Action[] => engine.actions(current, find(element).id);

  return {
    get design() {
      return current;
    },
    drop: (item, target) => {
      const verdict = dropping({ new: item }, target);
      const added = carryOut(plainMeaning(verdict) ?? verdict);
      if (!added) throw new Error(`Dropping ${item} added nothing.`);
      return added;
    },
    move: (moved, target) => void carryOut(dropping({ move: find(moved).id }, target)),
    link: (from, to) => void carryOut(linking(from, to)),
    remove: (...elements) => {
      const [before, ids] = [current, elements.map((name) => find(name).id)];
      const verdict = engine.removeVerdict(current, ids);
      carryOut(verdict);
      return verdict.ok
        ? [verdict.note, engine.describeEdit(before, current, verdict).text].filter(Boolean).join(' ')
        : '';
    },
    duplicate: (element) => void carryOut(engine.duplicateVerdict(current, [find(element).id], 'beside')),
    choices: (from, to) => {
      const verdict = linking(from, to);
      return verdict.ok ? (verdict.choices ?? []).map(({ label }) => label) : [];
    },
    act: (element, actionId) => {
      // The id of an action on a line ends with the line's key.
      const line = engine.line(current, { elementIds: [find(element).id], key: actionId.replace(/^\w+-/, '') });
      const action = [...actionsOf(element), ...(line?.actions ?? [])].find((candidate) => candidate.id === actionId);
      if (!action)
        throw new Error(
          `No "${actionId}" for ${element}; there is ${actionsOf(element)
            .map((each) => each.id)
            .join(', ')}.`,
        );
      current = action.edit(current, newId);
    },
    fill: (element, field, value) => void carryOut(engine.fieldVerdict(current, find(element).id, field, value)),
    whyNotDrop: (item, target) => why(dropping({ new: item }, target)),
    whyNotMove: (moved, target) => why(dropping({ move: find(moved).id }, target)),
    whyNotLink: (from, to) => why(linking(from, to)),
    actionIds: (element) => actionsOf(element).map((action) => action.id),
    find,
    all: <T>(type: string) =>
      engine.analyze(current).index.elements.filter((element) => element.type === type) as (ElementBase & T)[],
    errors: () =>
      engine
        .analyze(current)
        .findings.flatMap((finding) => (finding.severity === 'info' ? [] : [`${finding.ruleId}: ${finding.message}`])),
  };
}
