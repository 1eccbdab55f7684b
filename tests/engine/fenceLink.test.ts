import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { change } from '../rules/designs.ts';

const design = change('drbd-single-primary', { 'fence-alice': { ip: '10.2.1.131' } })();

function imapAfter(...ids) {
  const events = ids.map((elementId) => ({ type: 'fail', elementId }));
  return engine.analyze(design, events).simulation.placements.get('p_imap').startedOn;
}

test('a node cannot fence its peer once it has lost its own link to the network of the fence device', () => {
  expect(imapAfter('server-alice')).toEqual(['server-bob']);
  expect(imapAfter('address-bob-ring', 'server-alice')).toEqual([]);
});
