import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';
import { findInterrupted } from './findInterrupted.ts';

/** Lines that are drawn as interrupted when some elements have failed, by their ends. */
function interruptedIn(
  id: string,
  { failed, hidden = [] }: { readonly failed: readonly string[]; readonly hidden?: readonly string[] },
): string[] {
  const template = [...engine.templates, ...productionExamples].find((one) => one.id === id);
  if (!template) throw new Error(`no template ${id}`);
  const own = engine.startFrom(template);
  const design = { ...own, view: { ...own.view, hiddenLayers: [...own.view.hiddenLayers, ...hidden] } };
  const nameOf = (one: string): string => design.elements[one]?.name ?? one;
  const events = failed.map((name) => {
    const element = Object.values(design.elements).find((one) => one.name === name);
    if (!element) throw new Error(`no ${name} in ${id}`);
    return { type: 'fail', elementId: element.id } as const;
  });
  const lines = findInterrupted(engine.draw(engine.analyze(design, events)));
  return [...new Set([...lines].map(({ from, to }) => `${nameOf(from)} - ${nameOf(to)}`))].sort();
}

test.each<[string, string, readonly string[], readonly string[]]>([
  ['nothing has failed', 'san', [], []],
  [
    'one of two ports behind a switch: the servers still use the switch',
    'san-fabrics',
    ['Controller 1, port B'],
    ['Switch B - Controller 1, port B'],
  ],
  ['a network of storage: nobody has access', 'nas', ['storage'], ['NFS Mount - /export/kolab']],
  ['the link of DRBD', 'drbd-single-primary', ['replication'], ['Data Disk - Data Disk']],
  [
    'one fabric of a SAN over IP',
    'san',
    ['san-a'],
    ['Kolab Server 1 - Switch A', 'Kolab Server 2 - Switch A', 'Switch A - Controller A'],
  ],
])('%s', (_what, id, failed, lines) => {
  expect(interruptedIn(id, { failed })).toEqual(lines);
});

test.each([[], ['gluster-pools']])(
  'clients go on with a GlusterFS volume that has lost a server, hidden: %j',
  (...hidden) => {
    const lines = interruptedIn('groupware', { failed: ['GlusterFS Node 2'], hidden });
    expect(lines.filter((line) => line.includes('Attachments'))).toEqual([]);
  },
);

test('the link to a tie-breaker is cut with its network', () => {
  expect(interruptedIn('drbd-tie-breaker', { failed: ['replication'] })).toContainEqual(
    expect.stringMatching(/^Data Disk - .*charlie/),
  );
});

test('bricks that have stopped for lack of quorum neither replicate nor serve clients', () => {
  expect(interruptedIn('gluster-arbiters', { failed: ['storage'] })).toContain('Data Disk - Data Disk');
});
