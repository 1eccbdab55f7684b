import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Failure } from '../../src/cli/command.ts';
import { importGivenFiles, readGivenFiles } from '../../src/cli/io/givenFiles.ts';
import { describeShared } from '../support/describeShared.ts';
import { sharedPath } from '../support/shared.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';

const DRBD = 'oracles/drbd/bundles';
const SHARED = 'oracles/gluster/samples';

const importPath = async (path: string) => importGivenFiles(await readGivenFiles([sharedPath(path)])).design;

/** The rule that reports each sample, or the cause that its error gives. */
const BAD_CLUSTERS: Readonly<Record<string, string | RegExp | null>> = {
  '01-duplicate-minor': 'drbd/minor-duplicate',
  '02-duplicate-port': 'drbd/port-duplicate',
  '03-disk-in-two-resources': 'common/storage-used-twice',
  '04-dual-primary-protocol-a': 'drbd/dual-primary-needs-protocol-c',
  '05-no-stonith': 'cluster/fencing-off',
  '06-hostname-not-uname': 'common/host-name-differs',
  '07-replication-ip-not-on-host': 'drbd/address-not-on-host',
  '08-corosync-duplicate-nodeid': 'cluster/node-id-duplicate',
  '09-corosync-ring-missing': 'cluster/corosync-node-incomplete',
  '10-two-node-with-qdevice': 'cluster/two-node-setting-wrong',
  '11-fs-not-tied-to-primary': 'cluster/colocation-missing',
  '12-dual-primary-ext4': 'drbd/dual-primary-with-local-filesystem',
  '13-dual-primary-glusterfs': 'cluster/filesystem-device-wrong',
  '14-gfs2-without-dlm': 'cluster/lock-manager-missing',
  '15-three-nodes-no-mesh': 'drbd/connections-incomplete',
  '16-fencing-without-handler': 'drbd/fence-handler-missing',
  '17-cib-schema': 'cluster/configuration-invalid',
  '18-cib-dangling-constraint': 'cluster/configuration-invalid',
  // The faults of these two are in an mkfs command.
  '19-gfs2-wrong-cluster-name': null,
  '20-gfs2-one-journal': null,
  '21-drbd-conf-differs': 'common/copies-differ',
  '22-node-cannot-be-fenced': 'cluster/member-without-fence-device',
  '23-drbd-syntax': /global_common\.conf:\d+: A semicolon is missing after "protocol C"/,
  '24-promoted-max-2-single-primary': 'cluster/drbd-clone-misconfigured',
  '25-wait-for-all-off': 'cluster/two-members-without-wait-for-all',
  '26-two-node-three-nodes': 'cluster/two-node-setting-wrong',
  '27-agent-parameter': 'cluster/agent-parameter-missing',
  '28-drbd84-syntax-for-9': 'drbd/syntax-of-two-versions',
  '29-hostname-misspelt': 'common/host-name-differs',
  '30-location-rule-for-promoted-role': 'cluster/promoted-role-preferred',
};

/** The faults of the other samples in that folder are in scripts, units, playbooks and files of LIO, open-iscsi or NFS-Ganesha. */
const BAD_STORAGE: Readonly<Record<string, string | RegExp>> = {
  '01-fstab-syntax': /fstab:4: An entry requires/,
  '02-fstab-gluster-option': 'gluster/mount-option-unknown',
  '03-fstab-nfs-option': 'nas/mount-options-contradict',
  '04-fstab-netdev': 'san/mount-without-netdev',
  '06-multipath-syntax': /multipath\.conf:\d+: A closing quote is missing/,
  '07-multipath-silent': 'san/multipath-plugin-unknown',
  '12-exports': /exports:2: The exported path "export\/b" is not absolute/,
  '19-gluster-replica2-prompt': 'gluster/replica-2-without-arbiter',
  '21-gluster-fstab-wrong-volume': 'gluster/mounted-volume-not-listed',
};

async function expectReported(path: string, expected: string | RegExp): Promise<void> {
  if (expected instanceof RegExp) {
    // Without other files, the import fails. With them, the malformed one is an error of the design.
    const errors = await importPath(path).then(
      (design) =>
        findingsOf(design).flatMap(({ ruleId, origin, message }) =>
          ruleId === 'common/file-not-imported' ? `${origin?.file}:${origin?.line}: ${message}` : [],
        ),
      (error: unknown) => (error instanceof Failure ? [error.message] : []),
    );
    expect(errors.join('\n')).toMatch(expected);
  } else {
    const origin = { file: expect.stringContaining(path), line: expect.any(Number), text: expect.any(String) };
    expect(findingsOf(await importPath(path))).toContainEqual(expect.objectContaining({ ruleId: expected, origin }));
  }
}

describeShared('samples that the real tools have judged', [DRBD], () => {
  test('the table has every bad cluster', () => {
    expect(readdirSync(sharedPath(DRBD)).filter((name) => name.startsWith('bad-'))).toEqual(
      Object.keys(BAD_CLUSTERS).map((name) => `bad-${name}`),
    );
  });

  test.each(Object.entries(BAD_CLUSTERS).filter(([, expected]) => expected))('cluster %s', (name, expected) =>
    expectReported(`${DRBD}/bad-${name}`, expected!),
  );

  test.each(Object.entries(BAD_STORAGE))('storage %s', (name, expected) =>
    expectReported(`${SHARED}/bad/${name}`, expected),
  );

  test('the good storage sample has one error that its checker cannot see: two hosts mount XFS from one LUN', async () => {
    const errors = findingsOf(await importPath(`${SHARED}/bundle-good`)).filter(({ severity }) => severity === 'error');
    expect(errors.map(({ ruleId }) => ruleId)).toEqual(['common/filesystem-mounted-twice']);
  });

  test.each(['1-master-slave', '2-cross-link', '3-dual-primary', '4-three-node-tiebreaker', '5-master-slave-drbd84'])(
    'good cluster %s has no error',
    async (name) => {
      const errors = findingsOf(await importPath(`${DRBD}/good-${name}`)).filter(
        ({ severity }) => severity === 'error',
      );
      expect(errors.map(({ ruleId, message }) => `${ruleId}: ${message}`)).toEqual([]);
    },
  );

  test('a resource file with an inherited disk, and no cluster', async () => {
    const design = await importPath('cases/field/import-res-with-inherited-disk/r0.res');
    expect(elementsOf(design, 'server').map(({ hostName }) => hostName)).toEqual(['oak', 'elm']);
    expect(elementsOf(design, 'disk').map(({ device }) => device)).toEqual(['/dev/vdc', '/dev/vdc']);
    expect([...elementsOf(design, 'drbd-resource'), ...elementsOf(design, 'drbd-volume')]).toMatchObject([
      { port: 7792 },
      { minor: 4 },
    ]);
    expect(findingsOf(design).map(({ ruleId }) => ruleId)).toContain('cluster/managed-server-outside-cluster');
  });

  test('pasted volume info with a thin arbiter', async () => {
    const design = await importPath('cases/field/import-volume-info-thin-arbiter/volume-info.txt');
    const [volume] = elementsOf(design, 'gluster-volume');
    expect(volume).toMatchObject({ volumeName: 'images', form: 'thin-arbiter', sharding: 'on', pingTimeout: 15 });
    expect(design.elements[volume.thinArbiterId]?.name).toBe('witness');
    expect(elementsOf(design, 'brick')).toHaveLength(2);
    expect(findingsOf(design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });
});
