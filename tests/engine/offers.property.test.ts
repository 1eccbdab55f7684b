import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { resolveOffers } from '../../src/core/storage/resolveOffers.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { arbitraryDesign } from '../arbitraries/design.ts';
import { sampleRuns } from '../support/full.ts';

test('property: offers do not depend on the order of queries', async () => {
  await fc.assert(
    fc.property(arbitraryDesign, fc.iterator(fc.nat()), (design, numbers) => {
      const { index, simulation } = engine.analyze(design);
      const questions = index.elements.flatMap((element) =>
        index.all(Server).map((server) => ({ elementId: element.id, serverId: server.id })),
      );
      const shuffled = questions
        .map((question) => ({ question, rank: numbers.next().value as number }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ question }) => question);
      const [one, other] = [
        resolveOffers(index, engine.layers, simulation),
        resolveOffers(index, engine.layers, simulation),
      ];
      for (const { elementId, serverId } of shuffled) other.offerOf(elementId, serverId);
      for (const { elementId, serverId } of questions) {
        expect(other.offerOf(elementId, serverId)).toEqual(one.offerOf(elementId, serverId));
      }
    }),
    { numRuns: sampleRuns(300) },
  );
});

test('property: storage in a cycle offers nothing', async () => {
  await fc.assert(
    fc.property(arbitraryDesign, (design) => {
      const { index, offers } = engine.analyze(design);
      for (const elementId of Object.keys(design.elements).filter((id) => offers.onCycle.has(id))) {
        for (const server of index.all(Server)) expect(offers.offerOf(elementId, server.id).access).toBe('none');
      }
    }),
    { numRuns: sampleRuns(300) },
  );
});
