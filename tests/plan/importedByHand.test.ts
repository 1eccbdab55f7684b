// Clusters that were set up from guides, whose conventions are not those of a bundle.
import { describe, expect, test } from 'vitest';
import { printPlanText } from '../../src/bundle/plan/printPlanText.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { editedFiles } from '../import/editedFiles.ts';
import { importedCluster, importFiles } from '../import/runningCluster.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { designOf } from '../support/designOf.ts';
import { adding, commandsOf, patched, planOf, refusalOf, without } from './planning.ts';
import { SWEPT_DESIGNS } from './schemaEdits.ts';
import { withLuns } from './withLuns.ts';

const first = (design, type) => elementsOf(design, type)[0];
const titlesOf = ({ steps }) => steps.map(({ title, hosts }) => `${title} (${hosts.join(' ')})`);

test('a new LUN starts after its target in a group that starts with the address, and moves nothing', () => {
  const design = withLuns([0]);
  const files = deployedFiles(design);
  const [address] = /<primitive id="p_ip_[^]*?<\/primitive>/.exec(files['cib.xml']);
  const cib = files['cib.xml']
    .replace(address, '')
    .replace(/<group [^>]*>/, (start) => start + address)
    .replace(/<rsc_location id="location-g_[^>]*\/>/, '');
  const current = importDeployed({ ...files, 'cib.xml': cib }, design, true);
  const { id, rawVolumes } = first(current, 'service');
  const storageId = elementsOf(current, 'drbd-volume')[1].id;
  const plan = planOf(current, patched(current, { [id]: { rawVolumes: [...rawVolumes, { storageId, lun: 1 }] } }));
  expect(commandsOf(plan)).toMatch(/cib_members group \S+ p_ip_\S+ p_iscsi_target p_iscsi_target_lun0 \S+lun1$/m);
  expect(commandsOf(plan)).not.toContain('rsc_location');
  expect(plan.steps).toMatchObject([
    { title: 'Update /etc/systemd/system/quorate-starts.sh', impact: 'none' },
    { impact: 'none' },
  ]);
});

describe('an NFS server that its clients mount by address', () => {
  const { ip } = first(importedCluster(), 'floating-address');
  const [otherIp, clientIp] = ['77', '78'].map((last) => ip.replace(/\d+$/, last));
  const resources = `primitive nfsd nfsserver
primitive share exportfs params directory=/srv/db/share fsid=1 options=rw,sync clientspec=${ip.replace(/\d+$/, '0/24')}
primitive notify nfsnotify params source_host=${ip}
group g_db fs nfsd share vip db notify`;
  const current = importedCluster({
    'crm.txt': [['group g_db fs vip db', resources]],
    'hosts/app/fstab': `${ip}:/srv/db/share /mnt/share nfs hard,vers=4.1 0 0\n`,
  });
  const moved = patched(current, { [first(current, 'floating-address').id]: { ip: otherIp } });

  test('has its new address written to their fstab and to the resources that name it', () => {
    const commands = commandsOf(planOf(current, moved));
    expect(commands).toContain(`set_source /mnt/share ${otherIp}:/srv/db/share\n`);
    expect(commands).toMatch(new RegExp(`notify .*source_host.*${otherIp}`));
  });

  test('is mounted by the name that the user enters, which the client learns first', () => {
    const named = patched(moved, { [first(current, 'nfs-server').id]: { hostName: 'files' } });
    expect(commandsOf(planOf(current, named))).toMatch(
      new RegExp(`'${otherIp} files'[^]*set_source /mnt/share files:`),
    );
  });

  test('gives a new client an export, although the import did not know the old ones', () => {
    const { id, clientIds } = first(current, 'export');
    const { networkId } = first(current, 'floating-address');
    const [old] = elementsOf(current, 'address').filter(({ serverId }) => clientIds.includes(serverId));
    const larger = adding(
      current,
      { id: 'more', type: 'server', hostName: 'more' },
      { id: 'more-address', type: 'address', serverId: 'more', networkId, ip: clientIp },
    );
    const target = patched(larger, { [id]: { clientIds: [...clientIds, 'more'] }, [old.id]: { ip: otherIp } });
    expect(commandsOf(planOf(current, target))).toContain(`name="clientspec" value="${clientIp}"`);
  });
});

test('a port for a client whose address is unknown is a manual step', () => {
  const design = designOf('ha-nfs');
  const files = Object.entries(deployedFiles(design)).map(([path, text]) => [
    path,
    text.replace(/^.* web3.*\n/gm, '').replaceAll('10.20.1.53', 'web3'),
  ]);
  const addresses = elementsOf(design, 'address').filter(({ serverId }) => serverId === 'server-web3');
  const elements = Object.fromEntries(Object.entries(design.elements).filter(([, one]) => !addresses.includes(one)));
  const current = importDeployed(Object.fromEntries(files), { ...design, elements }, true);
  const { value: plan, error } = planChange({ design: current, isConfig: true }, current, { replaced: ['bob'] });
  expect(error).toBeUndefined();
  expect(titlesOf(plan)).toContain('Open the ports 2049/tcp for web3 by hand (bob)');
  expect(JSON.stringify(plan.steps)).not.toContain('198.18.');
});

test('the certificates of a quorum device are made on its new server, after the repository and the tools', () => {
  const current = { ...designOf('postgresql-drbd'), targetOs: 'el-9' };
  const {
    id: clusterId,
    ringNetworkIds: [networkId],
  } = first(current, 'cluster');
  const ip = current.elements[networkId].cidr.replace(/\d+\/\d+$/, '99');
  const target = adding(
    patched(current, { [clusterId]: { noQuorumPolicy: 'stop' } }),
    { id: 'qnet', type: 'server', hostName: 'qnet' },
    { id: 'qnet-address', type: 'address', serverId: 'qnet', networkId, ip },
    { id: 'device', type: 'quorum-device', clusterId, serverId: 'qnet', algorithm: 'ffsplit' },
  );
  expect(titlesOf(planOf(current, target)).filter((title) => /repositor|certificate/.test(title))).toEqual([
    expect.stringMatching(/^Enable the High Availability .*\(qnet\)$/),
    expect.stringMatching(/^Install the certificate tools .*\(qnet\)$/),
    expect.stringMatching(/^Create a secret: .*\(qnet\)$/),
    expect.stringMatching(/^Copy a secret .*\(alice bob\)$/),
    expect.stringMatching(/^Import .*\(alice bob\)$/),
  ]);
});

test('a constraint that would make an imported group start after itself is refused', () => {
  const current = SWEPT_DESIGNS['collected drbd-dual-primary']();
  const [ldap, database] = elementsOf(current, 'service');
  expect(refusalOf(current, patched(current, { [ldap.id]: { apartFromIds: [database.id] } }))).toContain(
    'start before themselves',
  );
});

test('a new colocation across nodes lists both sides', () => {
  const current = SWEPT_DESIGNS['collected drbd-cross-link']();
  const [ldap, , imap] = elementsOf(current, 'service');
  const [{ restarts }] = planOf(current, patched(current, { [imap.id]: { runsWithIds: [ldap.id] } })).steps;
  expect(restarts).toEqual(expect.arrayContaining(['p_ldap', 'p_fs_ldap', 'p_imap', 'p_fs_imap']));
});

describe('an export to a subnet, none of whose clients is known', () => {
  const resources = `primitive nfsd nfsserver
primitive share exportfs params directory=/srv/db/share fsid=1 options=rw,sync,no_root_squash clientspec=192.0.2.0/24
group g_db fs nfsd share vip db`;
  const current = importedCluster({ 'crm.txt': [['group g_db fs vip db', resources]] });
  const { id } = first(current, 'export');

  test('is changed and removed in the CIB', () => {
    expect(planOf(current, without(current, id)).steps.at(-1).explanation).toContain('removes share');
    expect(planOf(current, patched(current, { [id]: { rootSquash: 'root_squash' } })).steps).toMatchObject([
      { impact: 'interrupts', commands: expect.arrayContaining([expect.stringContaining('rw,sync,root_squash')]) },
    ]);
  });

  test('does not block another change', () => {
    expect(
      planOf(current, patched(current, { [first(current, 'cluster').id]: { stickiness: 300 } })).steps,
    ).toHaveLength(1);
  });
});

test('an address with a new name and value is the same resource if its files were read from another folder', () => {
  const inFolder = (folder) =>
    importFiles(Object.fromEntries(Object.entries(editedFiles()).map(([name, text]) => [`${folder}/${name}`, text])))
      .design;
  const edited = inFolder('monday');
  const target = patched(edited, { [first(edited, 'floating-address').id]: { name: '192.0.2.11', ip: '192.0.2.11' } });
  expect(planOf(inFolder('tuesday'), target).steps).toMatchObject([
    { title: 'Check that 192.0.2.11 is free' },
    { explanation: 'This step sets ip of vip.' },
  ]);
});

test('an address stays with the filesystem when the service that joined them is removed', () => {
  const current = importedCluster({
    'crm.txt': [
      [
        'group g_db fs vip db',
        'colocation c1 inf: db vip\ncolocation c2 inf: db fs\norder o1 Mandatory: fs db\norder o2 Mandatory: vip db',
      ],
      ['inf: g_db', 'inf: fs'],
      ['g_db:start', 'fs:start'],
      ['prefer_oak g_db', 'prefer_oak fs'],
    ],
  });
  expect(commandsOf(planOf(current, without(current, first(current, 'service').id)))).toContain(
    'rsc="vip" with-rsc="fs" score="INFINITY"',
  );
});

test('a step shows the test that skips it', () => {
  const current = importedCluster();
  const plan = planOf(current, patched(current, { [first(current, 'cluster').id]: { stickiness: 300 } }));
  expect(printPlanText(plan)).toMatch(/^Skipped if:\n +compare_config /m);
});
