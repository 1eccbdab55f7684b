import type { Design } from '../core/model/design.ts';
import type { ScenarioEvent } from '../core/model/simulationState.ts';
import { printDescription } from '../engine/describeTopology.ts';
import { engine } from '../engine/engine.ts';
import { findCaveats } from '../engine/findCaveats.ts';
import { activeHosts, Mount, Service } from '../kinds/common/index.ts';
import { elementsNamed, invalidOption } from './options.ts';
import type { SimulateOptions, Simulation } from './types.ts';

/** Fails the named elements one after the other. */
export function simulateDesign(design: Design, { fail }: SimulateOptions): Simulation {
  const analysis = engine.analyze(design, fail === undefined ? undefined : failuresOf(design, fail));
  const { failed, fenced, revoked, steps } = analysis.simulation;
  return {
    failed: [...failed],
    fenced: [...fenced, ...revoked.keys()],
    events: steps.map(({ elementIds, text, why }) => ({ elementIds: [...elementIds], message: text, reason: why })),
    placements: [...analysis.index.all(Mount), ...analysis.index.all(Service)].map((element) => ({
      elementId: element.id,
      name: element.name,
      serverIds: [...activeHosts(element, analysis)],
    })),
    caveats: findCaveats(analysis).map((caveat) => ({ ...caveat, elementIds: [...caveat.elementIds] })),
    report: printDescription(engine.tell(analysis)),
  };
}

function failuresOf(design: Design, names: readonly string[]): readonly ScenarioEvent[] {
  return elementsNamed(design, 'fail', names).map((elements) => {
    const ids = elements.filter(({ type }) => engine.catalog.get(type)?.canFail).map(({ id }) => id);
    const [elementId] = ids;
    const name = elements[0]?.name;
    if (elementId === undefined) throw invalidOption('fail', `the failure of ${name} cannot be simulated directly.`);
    if (ids.length > 1) throw invalidOption('fail', `"${name}" is ambiguous. Use one of these IDs: ${ids.join(', ')}.`);
    return { type: 'fail', elementId };
  });
}
