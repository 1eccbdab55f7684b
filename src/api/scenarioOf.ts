import type { Design } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { engine } from '#engine/engine.ts';
import { areDisjoint, canBeIsolated } from '#kinds/common/index.ts';
import { elementsNamed, invalidOption } from './options.ts';
import type { SimulateOptions } from './types.ts';
import { listStandbys } from '#engine/standbyStates.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';

/** The events that partition the network, fail the named elements one after the other, and let standbys take over. */
export function scenarioOf(
  design: Design,
  { fail = [], isolate = [], takeOver = [] }: SimulateOptions,
): readonly ScenarioEvent[] {
  return [
    ...partitionOf(design, isolate),
    ...failuresOf(design, fail),
    ...takeOver.flatMap((name) => takeoversOf(design, name)),
  ];
}

function failuresOf(design: Design, names: readonly string[]): readonly ScenarioEvent[] {
  const canFail = ({ type }: ElementBase): boolean => Boolean(engine.catalog.get(type)?.canFail);
  return elementsNamed(design, 'fail', names, canFail).map((elements) => {
    const ids = elements.filter(canFail).map(({ id }) => id);
    const [elementId] = ids;
    const name = elements[0]?.name;
    if (elementId === undefined) throw invalidOption('fail', `the failure of ${name} cannot be simulated directly.`);
    if (ids.length > 1) throw invalidOption('fail', `"${name}" is ambiguous. Use one of these IDs: ${ids.join(', ')}.`);
    return { type: 'fail', elementId };
  });
}

function partitionOf(design: Design, names: readonly string[]): readonly ScenarioEvent[] {
  const [first, second, third] = elementsNamed(design, 'isolate', names, canBeIsolated).map((elements) => {
    const [element, another] = elements.filter(canBeIsolated);
    const name = elements[0]?.name;
    if (!element) throw invalidOption('isolate', `${name} is not a server, site, room or rack.`);
    if (!another) return element;
    const ids = elements.filter(canBeIsolated).map(({ id }) => id);
    throw invalidOption('isolate', `"${name}" is ambiguous. Use one of these IDs: ${ids.join(', ')}.`);
  });
  if (third) throw invalidOption('isolate', 'expected one name, or two that are cut off from each other.');
  if (!first) return [];
  if (second && !areDisjoint(first.id, second.id, engine.analyze(design).index)) {
    throw invalidOption(
      'isolate',
      `${first.name} cannot be cut off from ${second.name}, because one contains the other.`,
    );
  }
  return [{ type: 'isolate', elementId: first.id, ...(second && { fromId: second.id }) }];
}

function takeoversOf(design: Design, name: string): readonly ScenarioEvent[] {
  const { index } = engine.analyze(design);
  const named = elementsNamed(design, 'take-over', [name], () => true).flat();
  const pairs = listStandbys(engine.kinds, index).filter(({ element, standby }) =>
    [element, ...ancestorsOf(index, standby.id)].some((one) => named.includes(one)),
  );
  if (pairs.length === 0) throw invalidOption('take-over', `${name} is not a standby.`);
  return pairs.map(({ element }) => ({ type: 'take-over', elementId: element.id }));
}
