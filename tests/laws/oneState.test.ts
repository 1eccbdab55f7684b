import { describe, expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { stateLabels, stateOf } from '../../src/app/state/elementState.ts';
import { assumptionsOf } from '../../src/core/resilience/assumptions.ts';
import { pictureOf } from '../../src/diagram/picture/pictureOf.ts';
import { sentenceOf } from '../../src/engine/describeTopology.ts';
import { elementState } from '../../src/engine/elementStates.ts';
import { engine } from '../../src/engine/engine.ts';
import { failureAction, standbyAction } from '../../src/engine/offeredActions.ts';
import { recoverFrom } from '../../src/engine/resilience/recoverFrom.ts';
import { reportSubjectsOf } from '../../src/engine/resilience/subjects.ts';
import { standbyStates } from '../../src/engine/standbyStates.ts';
import { edited, example, RECOVERY } from '../sites/designs.ts';
import { reservationDesign } from '../support/fencingDesigns.ts';
import { everyNth, sample } from '../support/full.ts';
import { violationsInScenario } from './oneState.law.ts';
import { spreadTemplates } from './spreadTemplates.ts';

describe('long scenarios', () => {
  test.each(sample(spreadTemplates, everyNth(17, 5)))('the displays of %s agree', (_, make) => {
    expect(violationsInScenario(make(), 12)).toEqual([]);
  });

  test.each(sample([...Array(30).keys()], everyNth(6)))(
    'the displays of a recovery site agree with seed %i',
    (seed) => {
      expect(violationsInScenario(RECOVERY(), 12, seed + 1)).toEqual([]);
    },
  );
});

const fail = (elementId) => ({ type: 'fail', elementId });
const recover = (elementId) => ({ type: 'recover', elementId });
const TAKE_OVER = { type: 'take-over', elementId: 'remote-copy' };
const TAKEN = [fail('site-production'), TAKE_OVER];

const first = ({ index }, type) => index.all({ type })[0];
const outline = (now, element) => stateLabels(stateOf(now, element));
const statusIn = (now, element) => elementState(element, now.groupOf(element.id)).status;
const lastSteps = ({ simulation, events }) => simulation.steps.filter(({ event }) => event === events.length - 1);
const told = (now) => lastSteps(now).map(({ text }) => text);
const standby = (now) => standbyStates(engine.kinds, now)[0];
const offered = (now) => standbyAction(engine.kinds, now, standby(now));

function comeback(design) {
  const healthy = engine.simulate(design);
  const [subject] = reportSubjectsOf(healthy.groupOf(first(healthy, 'service').id).paths);
  return recoverFrom(healthy, 'site-production', assumptionsOf(design))(subject);
}

describe('a takeover by the recovery site', () => {
  const design = RECOVERY();

  test('runs the service on charlie, and leaves the address stopped', () => {
    const now = engine.simulate(design, TAKEN);
    const address = first(now, 'floating-address');
    expect(outline(now, first(now, 'service'))).toContain('running on charlie');
    expect(outline(now, first(now, 'service'))).not.toContain('stopped');
    expect(outline(now, first(now, 'drbd-remote-copy'))).toEqual(['Primary']);
    expect(outline(now, address)).toEqual(['stopped']);
    const boxes = pictureOf(engine.draw(now, [])).boxes.filter((box) =>
      [box, ...box.members].some(({ elementId }) => elementId === address.id),
    );
    expect(boxes.map(({ role }) => role)).toEqual(['failed']);
    expect(simulateDesign(design, { fail: ['Production'], takeOver: ['Recovery'] }).failed).not.toContain(
      'remote-copy',
    );
  });

  test('has one answer after bob has moved there', () => {
    const moved = edited(RECOVERY, (builder) => builder.move('server-bob', 'site-recovery'))();
    const now = engine.simulate(moved, TAKEN);
    expect(told(now).at(-1)).toBe('PostgreSQL starts on charlie.');
    expect(statusIn(now, first(now, 'service'))).toBe('degraded');
    expect(comeback(moved).rto).toEqual({ ok: true, value: 1800 });
  });

  test.each([
    ['a slow link', (builder) => builder.set('subnet-replication', 'speed', 1)],
    ['no fencing', (builder) => builder.set(builder.newest('cluster'), 'fencing', 'off')],
  ])('with %s, loses as unknown an amount as the RPO says', (_, edit) => {
    const risky = edited(RECOVERY, edit)();
    const now = engine.simulate(risky, TAKEN);
    const { rpo } = comeback(risky);
    expect(rpo.ok).toBe(false);
    expect(lastSteps(now).map(sentenceOf).join()).toContain(`An unknown amount of data is lost. ${rpo.error}`);
    expect(standby(now).sentence).toContain('(data loss unknown, takeover 30 min)');
  });

  test.each([
    [({ disks }) => disks[0].backingId, 'has lost Data Disk'],
    [() => 'subnet-client', 'cannot serve the clients of PostgreSQL'],
  ])('is not offered if it cannot work (%#)', (lostIn, reason) => {
    const events = [fail(lostIn(design.elements['remote-copy'])), fail('site-production')];
    const now = engine.simulate(design, events);
    expect(offered(now)).toBeUndefined();
    expect(standby(now).sentence).toContain(reason);
    expect(standby(engine.simulate(design, [...events, TAKE_OVER])).phase).toBe('lost');
  });

  test('goes back once production works: stop, resynchronize, promote', () => {
    expect(offered(engine.simulate(design, TAKEN))).toBeUndefined();
    const events = [...TAKEN, recover('site-production')];
    const back = engine.simulate(design, [...events, ...offered(engine.simulate(design, events))]);
    expect(told(back).filter((text) => /stops|resyncs|promoted/.test(text))).toEqual([
      'An operator stops the services on charlie, and demotes it for pgdata.',
      'alice resyncs pgdata from charlie.',
      'bob resyncs pgdata from charlie.',
      'alice is promoted for pgdata.',
    ]);
  });

  test('goes back to an outdated replica, which gets the data of the copy', () => {
    const events = [fail('server-bob'), fail('server-alice'), TAKE_OVER, recover('server-bob')];
    const back = engine.simulate(design, [...events, recover('server-alice'), recover('remote-copy')]);
    expect(told(back)).toContain('bob resyncs pgdata from charlie.');
    expect(statusIn(back, first(back, 'service'))).toBe('available');
  });

  test('tells that its writes are lost if production returns without it', () => {
    const events = [...TAKEN, fail('server-charlie'), recover('site-production'), recover('remote-copy')];
    expect(told(engine.simulate(design, events))[0]).toBe('The writes to pgdata on charlie are lost.');
  });

  test('does not make the stopped address reachable', () => {
    const steps = told(engine.simulate(design, [{ type: 'isolate', elementId: 'site-production' }, TAKE_OVER]));
    expect(steps.join()).not.toContain('reachable');
    expect([steps[0], steps.at(-1)]).toEqual([
      'An operator makes sure that alice and bob stay off.',
      'PostgreSQL starts on charlie.',
    ]);
  });

  test('tells what goes down with charlie', () => {
    expect(told(engine.simulate(design, [...TAKEN, fail('server-charlie')]))).toEqual([
      '/srv/pgdata and PostgreSQL are down.',
    ]);
  });
});

describe('a cut between two nodes', () => {
  const link = { elementId: 'server-alice', fromId: 'server-bob' };
  const [cut, reconnect] = ['isolate', 'reconnect'].map((type) => ({ type, ...link }));

  test('leaves a fenced node that can be recovered', () => {
    const design = example('drbd-single-primary');
    const action = failureAction(engine.simulate(design, [cut, reconnect]), 'server-bob');
    expect(action).toEqual(recover('server-bob'));
    expect(told(engine.simulate(design, [cut, reconnect, action]))).toContain('bob rejoins the cluster.');
  });

  test('leaves a node that is fenced from its storage, which a recovery restarts', () => {
    const design = reservationDesign();
    const events = ['isolate', 'reconnect'].map((type) => ({ type, elementId: 'server-kolab1' }));
    const now = engine.simulate(design, events);
    const node = now.index.get('server-kolab1');
    expect(outline(now, node)).toContain('fenced');
    const action = failureAction(now, node.id);
    expect(outline(engine.simulate(design, [...events, action]), node)).not.toContain('fenced');
  });

  test('without fencing, is a split brain', () => {
    const design = edited('drbd-single-primary', (builder) => builder.set(builder.newest('cluster'), 'fencing', 'off'));
    const now = engine.simulate(design(), [cut]);
    expect(told(now).at(-1)).toMatch(/IMAP.* are in a split brain\.$/);
    expect(outline(now, first(now, 'service'))).toEqual(['split brain']);
  });
});
