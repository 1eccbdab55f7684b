import { describe, expect, test } from 'vitest';
import { planChange } from '../../src/plan/planChange.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { importFiles } from '../import/runningCluster.ts';
import { glusterDesign } from '../support/glusterDesign.ts';
import { brickOn, collected, emptyDisk, HOSTS, replacing, volumeInfo } from './glusterHosts.ts';
import { adding, commandsOf, patched, planOf, refusalOf, without } from './planning.ts';

const BRICK = '/data/glusterfs/gv0/brick';
const replica3 = glusterDesign({ form: 'replicate', bricks: 3 });

const outline = ({ steps }) => steps.map(({ impact, title, hosts }) => `${impact}: ${title} (${hosts.join(' ')})`);
const manualSteps = (plan) => outline(plan).filter((line) => line.startsWith('manual'));
/** Expects steps that match the patterns, in this order. */
function expectOrder(plan, ...patterns) {
  const lines = outline(plan);
  const places = patterns.map((pattern) => lines.findIndex((line) => pattern.test(line)));
  expect(places, lines.join('\n')).not.toContain(-1);
  expect(places, lines.join('\n')).toEqual(places.toSorted((a, b) => a - b));
}

describe('replacing a dead server', () => {
  test.each(HOSTS)('%s, of which only the volume was imported, leaves the disks of the others alone', (dead) => {
    const current = importFiles({ 'info.txt': volumeInfo(BRICK) }).design;
    const entered = patched(current, {
      [elementsOf(current, 'network')[0].id]: { cidr: '10.5.0.0/24' },
      ...Object.fromEntries(elementsOf(current, 'address').map(({ id }, at) => [id, { ip: `10.5.0.${at + 1}` }])),
    });
    const plan = planOf(current, replacing(entered, dead, 'oak', '10.5.0.9'));
    expectOrder(
      plan,
      /Install .*glusterfs-server.*\(oak\)/,
      /Create xfs on \/dev\/vdb \(oak\)/,
      /Add oak to the trusted pool/,
      new RegExp(`^degraded: Replace the brick ${dead}:${BRICK} of mail with oak:${BRICK} \\(oak\\)`),
      new RegExp(`Detach ${dead} from the trusted pool`),
    );
    expect(manualSteps(plan)).toEqual([]);
    const onSurvivors = plan.steps.filter(({ hosts }) => hosts.some((host) => host !== 'oak'));
    expect(commandsOf({ steps: onSurvivors })).not.toMatch(/fstab|mount|\/dev\//);
    const onDead = plan.steps.filter(({ hosts }) => hosts.includes(dead));
    expect(commandsOf({ steps: onDead })).not.toContain('gluster');
    expect(plan.files.map(({ content }) => content).join('\n')).not.toMatch(/\/dev\/unknown|198\.18\./);
  });

  test('does not require the dead server to be connected, and keeps its name until it is detached', () => {
    const plan = planOf(replica3, replacing(replica3, 'n1', 'n4', '10.77.0.14'));
    expectOrder(
      plan,
      /Update \/etc\/hosts/,
      /Add n4 .*\(n2\)/,
      /Replace the brick/,
      /Write n4:\/gv0/,
      /Detach n1 .*\(n2\)/,
      /Remove the names/,
    );
    expect(plan.files.find(({ path }) => path.endsWith('run.sh')).content).toContain(
      'gluster_are_connected n1 10.77.0.11',
    );
  });

  test('detaches a dead peer that has no brick left', () => {
    const current = adding(
      replacing(replica3, 'n1', 'n4', '10.77.0.14'),
      ...Object.values(replica3.elements).filter(({ id }) => /^(?:server|address)-n1|peer-1/.test(id)),
    );
    const plan = planOf(current, without(current, 'server-n1'));
    expect(commandsOf(plan)).toContain('gluster_cli peer detach n1\n');
    expect(manualSteps(plan)).toEqual([]);
  });

  test('leaves the detach to the administrator if no member stays', () => {
    const pair = glusterDesign({ form: 'replicate', bricks: 2 });
    const plan = planOf(pair, replacing(replacing(pair, 'n1', 'n3', '10.77.0.13'), 'n2', 'n4', '10.77.0.14'));
    expectOrder(plan, /Replace the brick n1/, /Replace the brick n2/, /^manual: Detach n1/);
    expect(commandsOf(plan)).not.toContain('gluster_cli peer detach');
  });

  test('with a blank one of the same name is refused with the alternative', () => {
    const { error } = planChange({ design: replica3, isConfig: false }, replica3, { replaced: ['n2'] });
    expect(error.problems[0].message).toContain('add a server with another hostname');
  });
});

test('a blank disk of the same name is formatted, and its brick is reset', () => {
  const { value } = planChange({ design: replica3, isConfig: false }, replica3, { replaced: ['n2:/dev/vdb'] });
  expectOrder(value, /Create xfs on \/dev\/vdb \(n2\)/, /^degraded: Move the brick n2/);
  expect(manualSteps(value)).toEqual([]);
});

test('a third replica is added after its server has its packages, its filesystem and its place in the pool', () => {
  const plan = planOf(glusterDesign({ form: 'replicate', bricks: 2 }), replica3);
  expectOrder(
    plan,
    /Install .*glusterfs-server.*\(n3\)/,
    /Create xfs on \/dev\/vdb \(n3\)/,
    /Mount \/dev\/vdb/,
    /Start glusterd.*\(n3\)/,
    /Add n3 to the trusted pool/,
    /^degraded: Add the replica n3:/,
  );
  expect(commandsOf(plan)).toContain(`add-brick gv0 replica 3 n3:${BRICK}\n`);
  expect(manualSteps(plan)).toEqual([]);
});

test('a replica that is added by hand is asked for after its server has joined the pool', () => {
  const [two, three] = [2, 3].map((bricks) =>
    glusterDesign({ form: 'replicate', bricks, volume: { selfHeal: 'off' } }),
  );
  const plan = planOf(two, three);
  expectOrder(
    plan,
    /Install .*glusterfs-server/,
    /Start glusterd.*\(n3\)/,
    /Add n3 to the trusted pool/,
    /^manual: .*Brick 3/,
  );
  expect(commandsOf(plan)).not.toContain('/dev/vdb /data');
});

test('the servers of a removed set keep their names and stay in the pool until their bricks are removed', () => {
  const plan = planOf(glusterDesign({ form: 'replicate', bricks: 6, setSize: 3 }), replica3);
  expectOrder(plan, /^manual: Remove n4:.* from gv0/, /Detach n4/, /Detach n6/, /Remove the names/);
});

describe('the imported mount point of a brick', () => {
  const onSpare = (design, fields = {}) => {
    const { id, serverId } = brickOn(design, 'birch');
    return patched(adding(design, emptyDisk('spare', serverId, '/dev/vdc')), {
      [id]: { backingId: 'spare', ...fields },
    });
  };

  test.each([
    ['the brick itself', '/export/one', '/export/one'],
    ['two levels above it', '/export/mail/one', '/export'],
  ])('is unmounted and replaced in fstab if it is %s', (_, path, mountPoint) => {
    const current = collected(path, `/dev/vdb ${mountPoint} xfs noatime 0 0`);
    expect(brickOn(current, 'birch').mountPoint).toBe(mountPoint);
    const plan = planOf(current, onSpare(current));
    expect(commandsOf(plan).match(/(?:gluster_need_own_mount|gluster_unmount|set_line \/etc\/fstab) .*/g)).toEqual([
      `gluster_need_own_mount ${mountPoint} ${path}`,
      `gluster_unmount ${mountPoint}`,
      `set_line /etc/fstab 2 ${mountPoint} '/dev/vdc ${mountPoint} xfs noatime,inode64,nofail,x-systemd.before=glusterd.service 0 0'`,
    ]);
    expect(plan.steps.at(-1).undo).toEqual([`gluster_undo_reset mail birch:${path} /dev/vdc ${mountPoint}`]);
  });

  test('lapses when the brick moves to a new disk elsewhere', () => {
    const current = collected('/export/one', '/dev/vdb /export/one xfs noatime 0 0');
    expectOrder(
      planOf(current, onSpare(current, { path: BRICK })),
      /Mount \/dev\/vdc on \/data\/glusterfs\/gv0/,
      /Replace the brick/,
    );
  });

  test('keeps a new directory from being created on the root filesystem', () => {
    const current = collected('/export/one', '/dev/vdb /export/one xfs noatime 0 0');
    const plan = planOf(current, patched(current, { [brickOn(current, 'birch').id]: { path: '/export/two' } }));
    expect(manualSteps(plan)).not.toEqual([]);
    expect(commandsOf(plan)).not.toMatch(/-brick|mkdir/);
  });

  test('is verified for a new directory on the same disk', () => {
    const current = collected('/export/mail/one', '/dev/vdb /export xfs noatime 0 0');
    const plan = planOf(current, patched(current, { [brickOn(current, 'birch').id]: { path: '/export/new/one' } }));
    expect(commandsOf(plan)).toContain('gluster_need_on_mount /export/new/one /export\nmkdir -p /export/new/one');
  });

  test('keeps a new disk from hiding a brick on the root filesystem', () => {
    const current = collected('/export/mail/one', '/dev/vda / ext4 defaults 0 1');
    const plan = planOf(current, onSpare(current));
    expect(manualSteps(plan)).not.toEqual([]);
    expect(commandsOf(plan)).not.toMatch(/-brick|gluster_unmount|gluster-prepare/);
  });
});

test.each([
  ['within a set', replica3, patched(replica3, { 'brick-1': { position: 7 } })],
  ['by exchanging two', replica3, patched(replica3, { 'brick-1': { position: 1 }, 'brick-2': { position: 0 } })],
  [
    'by replicas that regroup the sets',
    glusterDesign({ form: 'replicate', bricks: 4, setSize: 2 }),
    glusterDesign({ form: 'replicate', bricks: 6, setSize: 3 }),
  ],
])('reordering bricks %s is refused', (_, current, target) => {
  expect(refusalOf(current, target)).toMatch(/^GlusterFS cannot change the position of the brick n\d:/);
});

describe('a volume whose hosts were not collected', () => {
  const current = importFiles({ 'info.txt': volumeInfo(BRICK).replace('cedar', '10.5.0.3') }).design;

  test('a manual edit names the unknown device instead of its stand-in', () => {
    const { steps } = planOf(current, patched(current, { [brickOn(current, 'ash').id]: { accessTimes: 'relatime' } }));
    const { explanation, diff } = steps.find((step) => step.diff?.includes('/etc/fstab'));
    expect(diff).toMatch(/^\+<Device of [^>]+> \S+ xfs relatime/m);
    expect(explanation).toContain('do not specify the values in angle brackets');
  });

  test('a manual step lists a server without a known hostname by its address, and the script does not log in to it', () => {
    const byAddress = importFiles({ 'info.txt': volumeInfo(BRICK).replace('ash', '10.5.0.1') }).design;
    const { steps, files } = planOf(
      byAddress,
      patched(byAddress, { [elementsOf(byAddress, 'server')[0].id]: { memory: 7 } }),
    );
    expect(steps.map(({ hosts }) => hosts)).toEqual([['10.5.0.1']]);
    expect(files.find(({ path }) => path === 'apply.sh').content).toContain('\nHOSTS=()\n');
    expect(JSON.stringify(files)).not.toContain('.invalid');
  });

  test('another name for a peer is refused, because its bricks have the old one', () => {
    const peer = elementsOf(current, 'gluster-peer').find(({ probeName }) => probeName === '10.5.0.3');
    expect(refusalOf(current, patched(current, { [peer.id]: { probeName: '10.5.0.4' } }))).toMatch(
      /^GlusterFS lists the bricks of this peer under 10.5.0.3, and a plan cannot rename them to 10.5.0.4/,
    );
  });
});

describe('a replaced server of a pool whose addresses are unknown', () => {
  const imported = importFiles({ 'info.txt': volumeInfo(BRICK) }).design;
  const current = patched(imported, { [elementsOf(imported, 'network')[0].id]: { cidr: '10.5.0.0/24' } });
  const target = replacing(current, 'ash', 'elm', '10.5.0.9');

  test('asks for all missing addresses at once', () => {
    expect(refusalOf(current, target)).toMatch(/birch.*cedar/);
  });

  test('does not need the address of the server that leaves', () => {
    const ips = elementsOf(target, 'address').map(({ id }, at) => [id, { ip: `10.5.0.${at + 1}` }]);
    expect(refusalOf(current, patched(target, Object.fromEntries(ips)))).toBeUndefined();
  });
});
