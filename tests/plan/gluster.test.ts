import { spawnSync } from '../support/hostShell.ts';
import { describe, expect, test } from 'vitest';
import { patchElement, putElements, removeElements } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { glusterDesign } from '../support/glusterDesign.ts';

const OLD = '/data/glusterfs/gv0/brick';
const NEW = '/data/glusterfs/new/brick';
const replica3 = glusterDesign({ form: 'replicate', bricks: 3 });

const attempt = (current, target) => planChange({ design: current, isConfig: false }, target);

function planOf(current, target) {
  const result = attempt(current, target);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const outline = ({ steps }) => steps.map(({ impact, title, hosts }) => `${impact}: ${title} (${hosts.join(' ')})`);
const commandsOf = ({ steps }) => steps.flatMap(({ commands }) => commands).join('\n');
const fileOf = ({ files }, pattern) => files.find(({ path }) => pattern.test(path)).content;
const brickAt = (design, position) => elementsOf(design, 'brick').find((one) => one.position === position);

/** Moves a brick to an empty disk of its server. */
function onNewDisk(design, position, path = NEW) {
  const { id, serverId } = brickAt(design, position);
  const disk = { ...replica3.elements['disk-n1-vdb'], id: `new-${position}`, serverId, device: '/dev/vdc' };
  return patchElement(putElements(design, [disk]), id, { backingId: disk.id, path });
}

/** Adds the server n4 as a peer, and moves a brick to it. */
function onNewServer(design, position) {
  const larger = glusterDesign({ form: 'replicate', bricks: 4 });
  const own = Object.values(larger.elements).filter(({ id }) => /n4|peer-4/.test(id));
  const fields = { serverId: 'server-n4', backingId: 'disk-n4-vdb' };
  return patchElement(putElements(design, own), brickAt(design, position).id, fields);
}

/** The import of what the collection script prints on three hosts whose bricks are named by address. */
function collected() {
  const info = `Volume Name: gv0
Type: Replicate
Status: Started
Number of Bricks: 1 x 3 = 3
Transport-type: tcp
Bricks:
${[1, 2, 3].map((at) => `Brick${at}: 10.77.0.1${at}:${OLD}`).join('\n')}
Options Reconfigured:
performance.readdir-ahead: on
nfs.disable: on`;
  const files = [1, 2, 3].map((at) => ({
    name: `n${at}.txt`,
    text: `==> n${at}:/etc/hosts <==
${[1, 2, 3].map((one) => `10.77.0.1${one} n${one}`).join('\n')}
==> n${at}:/etc/fstab <==
/dev/vdb /data/glusterfs/gv0 xfs defaults 0 0
==> n${at}:gluster --mode=script volume info <==
${info}
`,
  }));
  return importConfig(files, { newId: sequentialIds(), targetOs: replica3.targetOs }).value.design;
}

const onBricks = (plan) => outline(plan).filter((line) => /^(?:degraded|manual|interrupts)/.test(line));

describe('options', () => {
  test('are set and reset, and their text stays text', () => {
    const current = patchElement(replica3, 'gv0', { favoriteChild: 'mtime' });
    const extraOptions = [{ name: 'user.note', value: "it's $(id)" }];
    const plan = planOf(current, patchElement(replica3, 'gv0', { pingTimeout: 10, extraOptions }));
    expect(plan.steps).toMatchObject([{ impact: 'none', hosts: ['n1'] }]);
    const { stdout } = spawnSync('bash', ['-c', `gluster_set_option() { echo "$*"; }\n${commandsOf(plan)}`]);
    expect(String(stdout)).toBe(
      "gv0 cluster.favorite-child-policy\ngv0 network.ping-timeout 10\ngv0 user.note it's $(id)\n",
    );
  });

  test('a new client is allowed before it mounts, and an old one until it has unmounted', () => {
    const current = removeElements(engine.catalog, replica3, ['mount-k2-srv-mail']);
    const mount = { ...replica3.elements['mount-k2-srv-mail'], name: '/srv/news', path: '/srv/news' };
    const plan = planOf(current, putElements(removeElements(engine.catalog, current, ['mount-k1-srv-mail']), [mount]));
    expect(outline(plan).filter((line) => /auth|ount \/srv|Restrict/.test(line))).toEqual([
      'none: Set auth.allow of gv0 (n1)',
      'none: Mount /srv/news (k2)',
      'interrupts: Unmount /srv/mail and update /etc/fstab (k1)',
      'interrupts: Restrict the clients of gv0 (n1)',
    ]);
    expect(commandsOf(plan)).toContain('auth.allow 10.77.0.21,10.77.0.22');
  });

  test('another name is refused', () => {
    expect(() => planOf(replica3, patchElement(replica3, 'gv0', { volumeName: 'other' }))).toThrow(
      'cannot rename a volume',
    );
  });

  test.each([{ sharding: 'on' }, { encryption: 'tls' }])('%o is left to the administrator', (fields) => {
    const plan = planOf(replica3, patchElement(replica3, 'gv0', fields));
    expect(plan.steps[0].impact).toBe('manual');
    expect(commandsOf(plan)).not.toContain('gluster_');
  });
});

describe('replacing a brick', () => {
  test('with an empty disk of the same server', () => {
    const plan = planOf(replica3, onNewDisk(replica3, 1));
    expect(outline(plan).slice(-3)).toEqual([
      'none: Create xfs on /dev/vdc (n2)',
      'none: Mount /dev/vdc on /data/glusterfs/new (n2)',
      `degraded: Replace the brick n2:${OLD} of gv0 with n2:${NEW} (n2)`,
    ]);
    expect(commandsOf(plan)).toContain('\nneed_empty /dev/vdc\nbash ');
    expect(commandsOf(plan) + fileOf(plan, /gluster-prepare/)).not.toContain('/dev/vdb');
  });

  test('with a disk at the same path resets the brick', () => {
    const plan = planOf(replica3, onNewDisk(replica3, 1, OLD));
    expect(onBricks(plan)).toEqual([`degraded: Move the brick n2:${OLD} of gv0 to /dev/vdc (n2)`]);
    expect(commandsOf(plan)).toContain(`reset-brick gv0 n2:${OLD} n2:${OLD} commit force`);
  });

  test('with a new server probes it from a member that stays, and updates the clients', () => {
    expect(outline(planOf(replica3, onNewServer(replica3, 0))).slice(-3)).toEqual([
      'none: Add n4 to the trusted pool (n2)',
      `degraded: Replace the brick n1:${OLD} of gv0 with n4:${OLD} (n4)`,
      'none: Write n4:/gv0 to /etc/fstab as the source of /srv/mail (k1 k2)',
    ]);
  });

  test('waits for the heal before the next brick of the set', () => {
    const plan = planOf(replica3, onNewDisk(onNewDisk(replica3, 0), 1));
    expect(commandsOf(plan).match(/(?:gluster_need_copies|replace-brick|gluster_wait_for_heal) .*/g)).toEqual([
      `gluster_need_copies gv0 n1:${OLD} n2:${OLD} n3:${OLD}`,
      `replace-brick gv0 n1:${OLD} n1:${NEW} commit force`,
      `gluster_wait_for_heal gv0 n1:${NEW}`,
      `gluster_need_copies gv0 n2:${OLD} n1:${NEW} n3:${OLD}`,
      `replace-brick gv0 n2:${OLD} n2:${NEW} commit force`,
      `gluster_wait_for_heal gv0 n2:${NEW}`,
    ]);
  });

  test('of an import uses the names that glusterd lists', () => {
    const current = collected();
    const plan = planOf(current, onNewDisk(current, 1));
    expect(onBricks(plan)).toEqual([
      `degraded: Replace the brick 10.77.0.12:${OLD} of gv0 with 10.77.0.12:${NEW} (n2)`,
    ]);
    expect(fileOf(plan, /glusterfs-volume.*before/)).toContain(`Brick1: 10.77.0.11:${OLD}`);
  });

  test('can move to a spare disk once that is stated to be empty, which the plan checks', () => {
    const target = onNewDisk(replica3, 1);
    const current = putElements(replica3, [{ ...target.elements['new-1'], content: 'keep' }]);
    expect(attempt(current, patchElement(target, 'new-1', { content: 'keep' })).error.reason).toBe('design-has-errors');
    expect(outline(planOf(current, target))).toEqual(outline(planOf(replica3, target)));
    expect(outline(planOf(current, target))).toContain('none: Check that /dev/vdc exists and is empty (n2)');
  });

  test.each([
    ['disk', (design) => onNewDisk(design, 1)],
    ['directory', (design) => patchElement(design, 'brick-2', { path: `${OLD}2` })],
  ])('that has no copy with a new %s is refused', (_, edit) => {
    const current = glusterDesign({ form: 'distribute', bricks: 2 });
    expect(attempt(current, edit(current)).error).toMatchObject({
      reason: 'unsafe-change',
      problems: [{ message: expect.stringContaining('last good replica') }],
    });
  });
});

describe('adding bricks', () => {
  test('an arbiter is healed before the client quorum is set', () => {
    const plan = planOf(glusterDesign({ form: 'replicate', bricks: 2 }), glusterDesign({ form: 'arbiter', bricks: 3 }));
    expect(outline(plan).slice(-3)).toEqual([
      'none: Add n3 to the trusted pool (n1)',
      `degraded: Add the arbiter n3:${OLD} to gv0 (n1)`,
      'none: Set cluster.quorum-type of gv0 (n1)',
    ]);
  });

  test('each set gets its own arbiter', () => {
    const target = glusterDesign({ form: 'arbiter', bricks: 6 });
    const pairs = removeElements(engine.catalog, target, ['brick-3', 'brick-6']);
    const plan = planOf(patchElement(pairs, 'gv0', { form: 'replicate', setSize: 2 }), target);
    expect(onBricks(plan)).toHaveLength(1);
    expect(commandsOf(plan)).toContain(`add-brick gv0 replica 3 arbiter 1 n3:${OLD} n6:${OLD}\n`);
  });

  test('a new set leaves the rebalance to the administrator', () => {
    const plan = planOf(replica3, glusterDesign({ form: 'replicate', bricks: 6, setSize: 3 }));
    expect(commandsOf(plan)).toContain(`add-brick gv0 n4:${OLD} n5:${OLD} n6:${OLD}\n`);
    expect(onBricks(plan)).toEqual(['manual: Rebalance gv0 (n1)']);
  });
});

const withoutHeal = patchElement(replica3, 'gv0', { selfHeal: 'off' });

test.each([
  ['removing a set', glusterDesign({ form: 'replicate', bricks: 6, setSize: 3 }), replica3],
  ['turning a data brick into an arbiter', replica3, patchElement(replica3, 'gv0', { form: 'arbiter' })],
  ['another mount point for a disk in use', replica3, patchElement(replica3, 'brick-1', { path: NEW })],
  ['another filesystem', replica3, patchElement(replica3, 'brick-1', { format: 'ext4' })],
  ['a replacement without self-heal', withoutHeal, onNewDisk(withoutHeal, 1)],
])('%s is left to the administrator', (_, current, target) => {
  const plan = planOf(current, target);
  expect(plan.steps.map(({ impact }) => impact)).toContain('manual');
  expect(commandsOf(plan)).not.toMatch(/-brick|gluster-prepare/);
});
