import type { Design } from '#core/model/design.ts';
import { printDescription, sentenceOf } from '#engine/describeTopology.ts';
import { engine } from '#engine/engine.ts';
import { findCaveats } from '#engine/findCaveats.ts';
import { uncertainElements, uncertainStatements } from '#engine/findUncertain.ts';
import { listStandbys } from '#engine/standbyStates.ts';
import { activeHosts, Mount, Service } from '#kinds/common/index.ts';
import { scenarioOf } from './scenarioOf.ts';
import type { SimulateOptions, Simulation } from './types.ts';

/** Partitions the network, then fails the named elements one after the other. */
export function simulateDesign(design: Design, options: SimulateOptions): Simulation {
  const events = scenarioOf(design, options);
  const analysis = engine.simulate(design, events.length === 0 ? undefined : events);
  const { failed, fenced, revoked, steps } = analysis.simulation;
  const standbyIds = new Set(listStandbys(engine.kinds, analysis.index).map(({ element }) => element.id));
  const uncertain = uncertainStatements(analysis, (one) => one.simulation.steps.map(sentenceOf));
  return {
    failed: [...failed].filter((id) => !standbyIds.has(id)),
    fenced: [...fenced, ...revoked.keys()],
    events: steps.map((step) => ({
      elementIds: [...step.elementIds],
      message: step.text,
      reason: step.why,
      ...(uncertain.has(sentenceOf(step)) && { isAssumed: true }),
    })),
    placements: [...analysis.index.all(Mount), ...analysis.index.all(Service)].map((element) => ({
      elementId: element.id,
      name: element.name,
      serverIds: [...activeHosts(element, analysis)],
    })),
    defects: JSON.parse(JSON.stringify(analysis.defects)) as Simulation['defects'],
    caveats: findCaveats(analysis).map((caveat) => ({ ...caveat, elementIds: [...caveat.elementIds] })),
    assumed: [...uncertainElements(analysis)],
    report: printDescription(engine.describeState(analysis)),
  };
}
