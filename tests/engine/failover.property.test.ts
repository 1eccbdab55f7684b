import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { placementOf, type ScenarioEvent } from '../../src/core/model/simulationState.ts';
import type { Analysis } from '../../src/engine/createEngine.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { Resource, Volume } from '../../src/kinds/drbd/index.ts';
import { drbd9Design, templateDesign, threeReplicaDesign, tieBreakerDesign } from '../support/drbdVariants.ts';
import { sampleRuns } from '../support/full.ts';

const designs: Readonly<Record<string, Design>> = {
  ...Object.fromEntries(engine.templates.map(({ id }) => [id, templateDesign(id)])),
  'dual-primary with two links': drbd9Design('drbd-dual-primary'),
  'three replicas': threeReplicaDesign(),
  'tie-breaker': tieBreakerDesign('dont-care'),
};

/** Failures and returns of everything that is in the design, and promotions that make sense or not. */
function scenario(design: Design, types: readonly ScenarioEvent['type'][]): fc.Arbitrary<ScenarioEvent[]> {
  const ids = Object.keys(design.elements);
  const servers = ids.filter((id) => design.elements[id]?.type === 'server');
  const event = fc.record({
    type: fc.constantFrom(...types),
    elementId: fc.constantFrom(...ids),
    serverId: fc.constantFrom(...servers),
  });
  return fc.array(event, { maxLength: 8 }) as fc.Arbitrary<ScenarioEvent[]>;
}

/** Everything that some server may write to: "element server". */
function writable({ index, offers }: Analysis): ReadonlySet<string> {
  const stored = index.elements.filter((element) => Object.hasOwn(engine.layers, element.type));
  const pairs = stored.flatMap(({ id }) =>
    index
      .all(Server)
      .filter((server) => offers.offerOf(id, server.id).access === 'read-write')
      .map((server) => `${id} ${server.id}`),
  );
  return new Set(pairs);
}

function activeOn({ managed, simulation }: Analysis, serverId: string): number {
  const placements = managed.map((resource) => placementOf(simulation, resource.id));
  const on = placements.flatMap(({ startedOn, promotedOn }) => [...startedOn, ...promotedOn]);
  return on.filter((id) => id === serverId).length;
}

describe.each(Object.keys(designs))('%s', (name) => {
  const design = designs[name] ?? templateDesign(name);

  test('the simulation accepts any list of events, and the same list gives the same state', async () => {
    await fc.assert(
      fc.property(scenario(design, ['fail', 'recover', 'promote']), (events) => {
        const { simulation } = engine.analyze(design, events);
        const again = engine.analyze(design, [...events]).simulation;
        expect(again.steps).toEqual(simulation.steps);
        expect([...again.placements]).toEqual([...simulation.placements]);
        for (const id of [...simulation.placements.values()].flatMap(({ startedOn }) => startedOn)) {
          expect(simulation.failed.has(id)).toBe(false);
        }
      }),
      { numRuns: sampleRuns(60) },
    );
  });

  test('another failure gives a server no new access, unless the cluster starts something there', async () => {
    await fc.assert(
      fc.property(scenario(design, ['fail']), fc.constantFrom(...Object.keys(design.elements)), (events, elementId) => {
        const before = engine.analyze(design, events);
        const after = engine.analyze(design, [...events, { type: 'fail', elementId }]);
        const had = writable(before);
        const unexplained = [...writable(after)].filter((pair) => {
          const serverId = pair.split(' ')[1] ?? '';
          return !had.has(pair) && activeOn(after, serverId) <= activeOn(before, serverId);
        });
        expect(unexplained).toEqual([]);
      }),
      { numRuns: sampleRuns(60) },
    );
  });

  test('when everything has come back, everything runs again', async () => {
    await fc.assert(
      fc.property(scenario(design, ['fail']), (failures) => {
        const returns = failures.map(({ elementId }): ScenarioEvent => ({ type: 'recover', elementId }));
        const broken = engine.analyze(design, [...failures, ...returns]).simulation;
        const fenced = [...broken.fenced].map((elementId): ScenarioEvent => ({ type: 'recover', elementId }));
        const { simulation, managed } = engine.analyze(design, [...failures, ...returns, ...fenced]);
        for (const resource of managed) expect(placementOf(simulation, resource.id).startedOn).not.toEqual([]);
      }),
      { numRuns: sampleRuns(60) },
    );
  });
});

const singlePrimaryVolumes = ({ index }: Analysis) =>
  index.all(Volume).filter(({ resourceId }) => index.find(Resource, resourceId)?.mode !== 'dual-primary');

test.each(Object.entries(designs).filter(([, design]) => singlePrimaryVolumes(engine.analyze(design)).length > 0))(
  '%s: with fencing, a single-primary volume never has two writers',
  async (_, design) => {
    await fc.assert(
      fc.property(scenario(design, ['fail', 'recover']), (events) => {
        const analysis = engine.analyze(design, events);
        const { index, offers } = analysis;
        for (const volume of singlePrimaryVolumes(analysis)) {
          const writers = index.all(Server).filter(({ id }) => offers.offerOf(volume.id, id).access === 'read-write');
          expect(writers.length).toBeLessThanOrEqual(1);
        }
      }),
      { numRuns: sampleRuns(60) },
    );
  },
);
