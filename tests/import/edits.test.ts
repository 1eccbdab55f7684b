import { describe, expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { patchElement, removeElements } from '#core/edits/edit.ts';
import { waiverKey, type Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { findDifferences } from '#engine/findDifferences.ts';
import { generator } from '#engine/generator.ts';
import { editsOf, SWEPT_DESIGNS } from '../plan/schemaEdits.ts';
import { everyNth, sample } from '../support/full.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { clusterWith, exportTo, HAND_MADE } from './handMadeClusters.ts';
import { lostChanges } from './lostEdits.ts';
import { importFiles } from './runningCluster.ts';
import { withValuesEntered } from './withValuesEntered.ts';

const COLLECTIONS = [
  ...Object.entries(HAND_MADE).map(([name, files]) => [name, () => importFiles(files).design] as const),
  ...Object.entries<() => Design>(SWEPT_DESIGNS).filter(([name]) => name.startsWith('collected')),
].map(([name, make], turn) => ({ name, make, turn }));

/** The differences from a drawn design that lose no edit, as "collection, edit: change". */
const INTENDED = [
  // A cluster that was made by hand lacks some generated locations, so they cannot be renamed.
  /^(?!collected (?!cluster)).*, server-\d+: hostName = .*: lacks .* location /,
  // A unit has no server scope. The hostname reaches the hosts files.
  /^[^:]*NFS (?:unit|daemon), nfs-server-1: hostName = .*: lacks .* nfs_server_scope=/,
  // The retry script moves with its host. An export from a file has no resource for it to list.
  /^an exports file, server-\d+: hostName = .*: lacks .*starts.sh: +export$/,
  // The subnet covers the client, which has no resource of its own.
  /^exports to subnets, (?:address|export|server)-.*: lacks .* export clientspec=/,
  // The constraints belong to the group, which remains.
  /: rawVolumes = (?:\[\]|undefined): keeps .* (?:colocation|order) /,
  // The file lists the client by name.
  /^an exports file, address-.*: lacks .* export clientspec=/,
  // No edit shortens a timeout.
  /(?:keeps .* promote timeout=180s|lacks .* promote timeout=90s)$/,
  // Location rules are kept, and simulated. This one forbids a promotion on a node that no longer has a replica.
  /drbd-replica-\d+ removed: keeps .* location rule /,
  // The volume group was unknown. Entering it does not move the SBD header.
  /^a LUN with SBD, lun-1: volumeGroup = .* fence devices=/,
  // Pacemaker maintains this property.
  /keeps .* have-watchdog=true$/,
  // The SBD disks are unknown, which a drawn design takes for diskless SBD.
  /^collected san-fabrics, .*: lacks .* stonith-watchdog-timeout=/,
];

/** The runbook is not written for the agent LVM, which is an error. */
function withLvmAgentWaived(design: Design): Design {
  const [ruleId, elementId] = ['cluster/runbook-contradicts-cib', elementsOf(design, 'cluster')[0].id];
  const waiver = { ruleId, elementId, reason: 'Accepted.' };
  return { ...design, waivers: { ...design.waivers, [waiverKey(ruleId, elementId)]: waiver } };
}

test.each(sample(COLLECTIONS, (_, at) => at < 10 && at % 3 === 1))(
  'each edit of $name reaches the bundle or blocks it',
  ({ name, make, turn }) => {
    const entered = withValuesEntered(make());
    const design = name === 'older agents' ? withLvmAgentWaived(entered) : entered;
    expect(
      findingsOf(design)
        .filter(({ severity, waived }) => severity === 'error' && !waived)
        .map(({ message }) => message),
    ).toEqual([]);
    const edits = editsOf(design).filter(({ what }) => !what.endsWith('duplicated'));
    const lost = sample(edits, everyNth(40, turn)).flatMap(({ what, make: edit }) => {
      const changes = lostChanges(design, edit());
      return 'reason' in changes ? [] : changes.map((change) => `${name}, ${what}: ${change}`);
    });
    expect(lost.filter((one) => !INTENDED.some((pattern) => pattern.test(one)))).toEqual([]);
  },
);

describe('the CIB', () => {
  /** Without a patch, the first element of the type is deleted with its mounts. */
  function cibAfter(name: string, type: string, patch?: object): string {
    const design = withValuesEntered(importFiles(HAND_MADE[name]!).design);
    const [{ id }] = elementsOf(design, type);
    const mountIds = elementsOf(design, 'mount').flatMap((one) => (one.sourceId === id ? one.id : []));
    const edited = patch
      ? patchElement(design, id, patch)
      : removeElements(engine.analyze(design).index.catalog, design, [id, ...mountIds]);
    return textOf(generator.configs(engine.analyze(edited)).find(({ path }) => path.endsWith('cib.xml'))!.lines);
  }

  test('keeps the subnets of an edited export, and the options without a field', () => {
    const cib = cibAfter('exports to subnets', 'export', { rootSquash: 'root_squash' });
    expect(cib.match(/(?<=name="(?:clientspec|options)" value=")[^"]*/g)).toEqual([
      '192.0.2.0/24',
      'rw,root_squash',
      '198.51.100.0/24',
      'ro,crossmnt,root_squash',
    ]);
  });

  test('loses a deleted export to a subnet', () => {
    expect(cibAfter('exports to subnets', 'export')).not.toContain('exportfs');
  });

  test.each([
    ['exports to subnets', 'nfs-server', { leaseSeconds: 200 }, 'timeout="230s"'],
    ['older agents', 'drbd-volume', { volumeGroup: 'store' }, 'name="volgrpname" value="store"'],
    [
      'older agents',
      'service',
      { dataPath: '/srv/db/new', parameters: [{ name: 'datadir', value: '/srv/db/new' }] },
      '"/srv/db/new"',
    ],
  ])('of %s follows the %s with %j', (name, type, patch, text) => {
    expect(cibAfter(name, type, patch)).toContain(text);
  });

  test.each([
    ['an exports file', 'export', { rootSquash: 'root_squash' }, /Root squashing.*etc\/exports:1/],
    ['a cloned NFS daemon', 'nfs-server', { stateDir: '/srv/db/nfs' }, /State directory/],
    ['older agents', 'service', { dataPath: '/srv/db/new' }, /cannot apply the edit .* of db/],
    ['a database', 'fence-device', { targetIds: [] }, /fence_oak fences no node/],
  ])('of %s is refused for the %s with %j', (name, type, patch, reason) => {
    expect(() => cibAfter(name, type, patch)).toThrow(reason);
  });
});

test('another subnet of an export is a difference', () => {
  const side = (subnet: string) => ({
    design: importFiles(clusterWith([exportTo('docs', subnet)], 'fs docs vip')).design,
    isConfig: true,
  });
  expect(findDifferences(side('192.0.2.0/24'), side('192.0.2.0/25'))).toMatchObject([{ second: '192.0.2.0/25' }]);
});
