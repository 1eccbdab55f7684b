// Faults that the planners once had, put back between them and the verifier.
import { beforeEach, expect, test, vi } from 'vitest';
import { alignDesigns } from '../../src/plan/alignDesigns.ts';
import { changeContext } from '../../src/plan/changeContext.ts';
import { NOT_VERIFIED, verifyPlan } from '../../src/plan/verify/verifyPlan.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { importedCluster } from '../import/runningCluster.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { designOf } from '../support/designOf.ts';
import { glusterDesign } from '../support/glusterDesign.ts';
import { AIMED } from './aimedChanges.ts';
import { brickOn, collected, emptyDisk, replacing } from './glusterHosts.ts';
import { adding, patched, refusalOf, without } from './planning.ts';
import { postgresqlInstance } from './postgresqlInstance.ts';
import { withLuns } from './withLuns.ts';

const planted = vi.hoisted(() => ({ fault: {} }));

vi.mock('../../src/plan/carryIdentifiers.ts', async (original) => {
  const real = await original();
  const carryIdentifiers = (source, target, options) =>
    planted.fault.derivesIds ? { design: target, renumbered: [] } : real.carryIdentifiers(source, target, options);
  return { ...real, carryIdentifiers };
});

vi.mock('../../src/plan/collectSteps.ts', async (original) => {
  const real = await original();
  const collectSteps = (context) => {
    const result = real.collectSteps(context);
    return { ...result, steps: result.steps.flatMap((step) => planted.fault.step?.(step, result.steps) ?? step) };
  };
  return { collectSteps };
});

beforeEach(() => {
  planted.fault = {};
});

const [pair, postgres, nfs, iscsi] = ['drbd-single-primary', 'postgresql-drbd', 'ha-nfs', 'drbd-iscsi'].map(designOf);
const first = (design, type) => elementsOf(design, type)[0];
const ifTitle = (pattern, edit) => (step) => (pattern.test(step.title) ? edit(step) : step);
const rewriting = (from, to) => (step) => ({ ...step, commands: step.commands.map((one) => one.replaceAll(from, to)) });

const newMountPoint = () => [
  postgres,
  patched(postgres, {
    'mount-alice-srv-pgdata': { path: '/data' },
    'service-postgresql': { dataPath: '/data/postgresql' },
  }),
];

const otherGlusterServer = () => {
  const current = glusterDesign({ form: 'replicate', bricks: 3 });
  return [current, replacing(current, 'n1', 'n9', first(current, 'address').ip.replace(/\d+$/, '99'))];
};

function underUdpu() {
  const oneLink = patched(pair, { 'cluster-kolab': { encryption: 'off', ringNetworkIds: ['network-ring'] } });
  const files = Object.entries(deployedFiles(oneLink)).map(([path, text]) => [path, text.replace('knet', 'udpu')]);
  return importDeployed(Object.fromEntries(files), oneLink, true);
}

const FAULTS = [
  {
    title: 'an export that gets an empty volume',
    change: AIMED.nfsVolume,
    step: (step) => (step.copies ? [] : step),
    message: /would use other storage before its data is copied/,
  },
  {
    title: 'a copy while the service writes',
    change: AIMED.otherVolume,
    step: (step) => (step.copies ? { ...step, needs: [], rank: -9 } : step),
    message: /would be in use during the copy of its data/,
  },
  {
    title: 'a LUN number that follows the position of its row',
    change: () => [withLuns([0, 1]), withLuns([1])],
    derivesIds: true,
    message: /LUN 0 of iqn\S+ would come to name other data/,
  },
  {
    title: 'a brick that is taken to be mounted at its parent',
    change: () => {
      const current = collected('/export/one', '/dev/vdb /export/one xfs noatime 0 0');
      const { id, serverId } = brickOn(current, 'birch');
      return [
        current,
        patched(adding(current, emptyDisk('spare', serverId, '/dev/vdc')), { [id]: { backingId: 'spare' } }),
      ];
    },
    step: rewriting(/(?<=gluster_unmount |fstab 2 |vdc )\/export\/one/g, '/export'),
    message: /On birch, the line of \/etc\/fstab for \/export\S* would/,
  },
  {
    title: 'constraints that go with the middle of their chain',
    change: () => {
      const chain =
        'order o1 Mandatory: fs vip\norder o2 Mandatory: vip db\ncolocation c1 inf: vip fs\ncolocation c2 inf: db vip';
      const current = importedCluster({
        'crm.txt': [
          ['group g_db fs vip db', chain],
          ['inf: g_db', 'inf: fs'],
          ['g_db:start', 'fs:start'],
          ['prefer_oak g_db', 'prefer_oak fs'],
        ],
      });
      return [current, without(current, first(current, 'floating-address').id)];
    },
    step: (step) => {
      const constraints = step.push?.cib.constraints.filter((one) => !JSON.stringify(one.sets).includes('"db"'));
      return step.push ? { ...step, push: { ...step.push, cib: { ...step.push.cib, constraints } } } : step;
    },
    message: /No order and colocation would tie db to \/srv\/db/,
  },
  {
    title: 'a service that is stopped on every host of its unit',
    change: () => [nfs, without(nfs, 'service-web-3')],
    step: ifTitle(/^Stop and disable/, (step) => ({ ...step, hostIds: ['server-web1', 'server-web2', 'server-web3'] })),
    message: /On web1, the running unit apache2 would be missing/,
  },
  {
    title: 'a drop-in that keeps the old mount point',
    change: newMountPoint,
    step: ifTitle(/require its mounted/, () => []),
    message: /On alice, postgresql@17-main requires a mount at \/srv\/pgdata, and has none/,
  },
  {
    title: 'a new name that replaces the resources in one transition',
    change: () => [iscsi, patched(iscsi, { 'service-iscsi': { name: 'SAN' } })],
    derivesIds: true,
    step: (step, all) => (step.push ? { ...step, push: all.findLast(({ push }) => push).push } : step),
    message: /p_iscsi_target and p_iscsi_san would both control iSCSITarget iqn/,
  },
  {
    title: 'resource ids that follow the position of their element',
    change: () => [
      adding(pair, postgresqlInstance('one'), postgresqlInstance('two')),
      adding(pair, postgresqlInstance('two')),
    ],
    derivesIds: true,
    message: /The resource id p_postgresql would come to name other data/,
  },
  {
    title: 'a second Corosync link under udpu',
    change: () => {
      const current = underUdpu();
      return [current, patched(current, { [first(current, 'cluster').id]: { token: 9000 } })];
    },
    step: ifTitle(/corosync.conf/, (step) => ({
      ...step,
      commands: ["corosync_edit 'nodelist/node[nodeid: 1]' ring1_addr 'ring1_addr: 10.1.1.31'", ...step.commands],
    })),
    message: /On alice, corosync.conf has a second link under udpu/,
  },
  {
    title: 'the name of a GlusterFS server that goes before its brick',
    change: otherGlusterServer,
    step: ifTitle(/^Remove the names/, (step) => ({ ...step, phase: 'files', stage: 'built-in', removes: [] })),
    message: /n2 cannot resolve its peer n1/,
  },
  {
    title: 'a GlusterFS server that leaves without a port for the new one',
    change: otherGlusterServer,
    step: ifTitle(/^Open the ports/, (step) => ({ ...step, hostIds: step.hostIds.filter((id) => !id.endsWith('2')) })),
    message: /n2 has no open port for its peer n9/,
  },
  {
    title: 'a restart that the step does not state',
    change: newMountPoint,
    step: (step) => ({ ...step, restarts: step.restarts?.filter((id) => id !== 'p_ip_pgdata') }),
    message: /p_ip_pgdata would be interrupted, which the step does not say/,
  },
  {
    title: 'an export that goes before its client has unmounted it',
    change: () => [nfs, without(nfs, 'server-web3')],
    step: (step) => (step.push ? { ...step, removes: [] } : step),
    message: /On web3, \/srv\/files is mounted, but is not exported to this host/,
  },
  {
    title: 'a service that starts before its package is installed',
    change: () => [without(nfs, 'service-web-3'), nfs],
    step: ifTitle(/^Install apache2/, () => []),
    message: /On web3, \S+ would be used before apache2 is installed/,
  },
];

test.each(FAULTS)('the verifier stops $title', ({ change, message, ...fault }) => {
  const [current, target] = change();
  expect(refusalOf(current, target)).toBeUndefined();
  planted.fault = fault;
  const refusal = refusalOf(current, target);
  expect(refusal).toContain(NOT_VERIFIED);
  expect(refusal).toMatch(message);
});

test('the verifier stops a second link under udpu although the target has it', () => {
  const current = underUdpu();
  const { id, ringNetworkIds } = first(current, 'cluster');
  const target = patched(current, {
    [id]: { ringNetworkIds: [...ringNetworkIds, ...first(current, 'drbd-resource').networkIds] },
  });
  const commands = ["corosync_edit 'nodelist/node[nodeid: 1]' ring1_addr 'ring1_addr: 10.1.1.31'"];
  const step = { title: 'Add a link', impact: 'none', hostIds: [first(current, 'server').id], commands };
  expect(verifyPlan([step], [], changeContext(current, alignDesigns(current, target), []))).toEqual([
    { place: 'Add a link', message: expect.stringContaining('a second link under udpu') },
  ]);
});
