import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { findDifferences } from '../../src/engine/findDifferences.ts';
import { generator } from '../../src/engine/generator.ts';
import { mistakesIn } from '../../src/engine/importConfig.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { FORMAT_NAMES, type Format } from '../../src/import/config/formats.ts';
import { readConfig } from '../../src/import/config/readConfig.ts';
import { MAX_CONFIG_FILES, MAX_CONFIG_LENGTH, MAX_FILE_BYTES, MAX_IMPORTED_ELEMENTS } from '../../src/import/limits.ts';
import { readInput } from '../../src/import/readInput.ts';
import { decodeConfigFiles } from '../../src/platform/decodeConfigFiles.ts';
import { bundleText } from '../field/inspect.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { FORMAT_SAMPLES, RUNNING_CLUSTER } from './formatSamples.ts';
import { editedFiles, type FileEdits } from './editedFiles.ts';
import { importedCluster, importFiles, tryImport } from './runningCluster.ts';

const differences = (a: Design, b: Design) =>
  findDifferences({ design: a, isConfig: false }, { design: b, isConfig: false });
const names = (design: Design, type: string): string[] => elementsOf(design, type).map(({ name }) => name);

function formatsIn(text: string): string[] {
  const result = readConfig([{ name: 'input', text }]);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  const { sections, commands } = result.value.files[0]!;
  const found = [
    ...sections.map(({ format, firstLine }) => [firstLine, format] as const),
    ...commands.map(({ program, at }) => [at.line, `${program}-commands`] as const),
  ];
  return [...new Set(found.sort(([a], [b]) => a - b).map(([, format]) => format))];
}

function errorsOf(files: Record<string, string>): string[] {
  const result = tryImport(files);
  return result.ok ? [] : result.error.map(({ place, message }) => `${place}: ${message}`);
}

describe('detection', () => {
  const formats = Object.keys(FORMAT_NAMES) as Format[];
  test.each(formats)('%s is detected by its content, before and after any other format', (format) => {
    expect(readInput(FORMAT_SAMPLES[format], engine.load)).toEqual({ ok: true, value: { format: 'config' } });
    expect(formatsIn(FORMAT_SAMPLES[format])).toEqual([format]);
    for (const other of formats.filter((one) => one !== format)) {
      expect(formatsIn(FORMAT_SAMPLES[format] + FORMAT_SAMPLES[other])).toEqual([format, other]);
    }
  });

  test.each([
    ['lvm.conf', 'global {\n  use_lvmlockd = 1\n}\ndevices {\n  filter = ["r|.*|"]\n}\n'],
    ['named.conf', 'include "/etc/named.root.key";\nlogging {\n  channel default;\n};\n'],
    ['r0.res.rpmsave', RUNNING_CLUSTER['r0.res']!],
    ['setup.sh', `#!/bin/sh\ncat >r0.res <<EOF\n${RUNNING_CLUSTER['r0.res']}EOF\n`],
    ['notes', `Last year it was:\n${RUNNING_CLUSTER['r0.res']}`],
  ])('%s in a folder is skipped', (name, text) => {
    expect(readConfig([{ name, text, isFound: true }])).toMatchObject({
      value: { documents: [], skipped: [{ name }] },
    });
  });
});

describe('merging', () => {
  test('three files give one cluster of two servers', () => {
    const design = importedCluster();
    expect(names(design, 'server')).toEqual(['oak', 'elm']);
    expect(elementsOf(design, 'address').map(({ ip }) => ip)).toEqual([
      '10.1.0.1',
      '10.1.0.2',
      '10.2.0.1',
      '10.2.0.2',
      '',
      '',
    ]);
    const [cluster] = elementsOf(design, 'cluster');
    expect(cluster.ringNetworkIds[1]).toBe(elementsOf(design, 'drbd-resource')[0].networkIds[0]);
    expect(elementsOf(design, 'service')).toMatchObject([{ role: 'database', dataPath: '/srv/db' }]);
    expect(elementsOf(design, 'disk')).toMatchObject([{ content: 'in-use' }, { content: 'in-use' }]);
    expect(findingsOf(design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('the imported cluster fails over in the simulation', () => {
    const design = importedCluster();
    const [oak, elm] = elementsOf(design, 'server');
    const after = engine.analyze(design, [{ type: 'fail', elementId: oak.id }]);
    expect(after.offers.offerOf(elementsOf(design, 'filesystem')[0].id, elm.id).access).toBe('read-write');
  });

  test.each<[string, (text: string) => string]>([
    ['CRLF and a byte order mark', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
    ['indentation', (text) => text.replace(/^/gm, '\t  ')],
    ['no-break spaces', (text) => text.replaceAll('  ', '\u00a0 ')],
    ['a prompt before and after', (text) => `root@oak:~# cat file\n${text}root@oak:~# \n`],
    ['a code fence in a message', (text) => `Here it is:\n\`\`\`\n${text}\`\`\`\nAny idea?\n`],
  ])('%s make no difference', (_, vary) => {
    const files = Object.fromEntries(Object.entries(RUNNING_CLUSTER).map(([name, text]) => [name, vary(text)]));
    expect(differences(importedCluster(), importFiles(files).design)).toEqual([]);
  });

  test('one paste gives the same as separate files, with its own line numbers', () => {
    const files = editedFiles({ 'corosync.conf': [['two_node: 1', 'two_node: 1\n  expected_votes: 5']] });
    const paste = Object.values(files).join('');
    const { design } = importFiles({ paste });
    expect(differences(importFiles(files).design, design)).toEqual([]);
    expect(mistakesIn(design).map(({ place }) => place)).toEqual([
      `paste:${paste.split('\n').indexOf('  expected_votes: 5') + 1}`,
    ]);
  });

  test.each([
    ['cib', 'pcs'],
    ['gluster-text', 'gluster-xml'],
    ['gluster-text', 'gluster-commands'],
  ] as const)('%s and %s give the same design', (a, b) => {
    const importOne = (format: Format): Design =>
      importFiles(editedFiles({ 'crm.txt': null, input: FORMAT_SAMPLES[format] })).design;
    expect(differences(importOne(a), importOne(b))).toEqual([]);
  });

  test('the outputs of one host complete its devices, subnets and OS', () => {
    const formats = [
      'fstab',
      'multipath-conf',
      'multipath-list',
      'lsblk',
      'hosts',
      'addresses',
      'os-release',
      'initiator',
      'gluster-text',
    ] as const;
    const design = importedCluster({
      'oak.txt': formats.map((format) => `[root@oak ~]# show\n${FORMAT_SAMPLES[format]}`).join(''),
      'nas/etc/exports': FORMAT_SAMPLES.exports,
    });
    expect(design).toMatchObject({ targetOs: 'el-9' });
    expect(design.imported).not.toHaveProperty('targetOsUnknown');
    expect(elementsOf(design, 'network').map(({ cidr }) => cidr)).toEqual([
      '10.1.0.0/30',
      '10.2.0.0/24',
      '192.0.2.0/24',
    ]);
    const disks = elementsOf(design, 'disk').filter(({ serverId }) => design.elements[serverId]?.name === 'oak');
    expect(disks.map(({ device, size, purpose }) => [device, size, purpose])).toEqual([
      ['/dev/vg0/r0', 536_870_912_000, 'data'],
      ['/dev/sdc1', undefined, 'data'],
      ['/dev/disk/by-uuid/1111', 20 * 2 ** 30, 'os'],
    ]);
    expect(elementsOf(design, 'lun')).toMatchObject([
      { alias: 'logs', number: 4, size: 100 * 2 ** 30, volumeGroup: 'vg_san' },
    ]);
    expect(elementsOf(design, 'san-path')).toHaveLength(2);
    expect(elementsOf(design, 'export')).toMatchObject([
      { commit: 'async', recovery: 'soft', version: '4.1', fsid: 3 },
    ]);
    expect(elementsOf(design, 'filer')).toMatchObject([{ hostName: 'nas', ip: '10.2.0.50' }]);
  });

  test('a promoter runs its start list on its preferred node', () => {
    const design = importedCluster({ 'crm.txt': null, 'corosync.conf': null, 'r0.toml': FORMAT_SAMPLES.reactor });
    expect(elementsOf(design, 'cluster')).toMatchObject([{ manager: 'drbd-reactor', demoteFailure: 'reboot' }]);
    expect(design.elements[elementsOf(design, 'service')[0].serverId]?.name).toBe('elm');
  });

  test('two clusters stay apart, although their resources have the same names', () => {
    const other = Object.entries(RUNNING_CLUSTER).map(([name, text]) => [
      `b/${name}`,
      text
        .replaceAll('oak', 'ash')
        .replaceAll('elm', 'fir')
        .replaceAll('10.', '11.')
        .replaceAll('192.0.2', '198.51.100'),
    ]);
    const design = importedCluster(Object.fromEntries(other));
    expect(elementsOf(design, 'drbd-resource').map(({ resourceName }) => resourceName)).toEqual(['r0', 'r0-2']);
    expect(elementsOf(design, 'cluster').map(({ clusterName }) => clusterName)).toEqual(['forest', 'forest-2']);
    expect(findingsOf(design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test.each([
    ['is disabled', ['pcmk_host_list=elm', 'pcmk_host_list=elm meta target-role=Stopped']],
    ['may run only on its target', ['property ', 'location away fence_elm -inf: oak\nproperty ']],
  ] as const)('a fence device that %s fences nothing', (_, edit) => {
    const findings = findingsOf(importedCluster({ 'crm.txt': [edit] }));
    expect(findings).toContainEqual(
      expect.objectContaining({
        ruleId: 'cluster/member-without-fence-device',
        message: expect.stringContaining('elm'),
      }),
    );
  });

  test('the settings of SBD give its disks and its timeout', () => {
    const design = importedCluster({
      'crm.txt': [['property ', 'primitive sbd stonith:external/sbd\nproperty ']],
      'oak/etc/sysconfig/sbd': FORMAT_SAMPLES.sbd,
      'oak/paths': FORMAT_SAMPLES['multipath-list'],
    });
    expect(elementsOf(design, 'fence-device')[2]).toMatchObject({
      diskIds: [elementsOf(design, 'lun')[0].id],
      watchdogTimeout: 20,
    });
  });

  test('an NFS state directory on a filesystem of its own is listed, and raises no finding', () => {
    const resources = `nfsserver params nfs_shared_infodir=/var/lib/nfs
primitive state Filesystem params device=/dev/vg1/state directory=/var/lib/nfs fstype=ext4
primitive share exportfs params directory=/srv/db clientspec=web1 fsid=1`;
    const { design, remarks } = importFiles(
      editedFiles({
        'crm.txt': [
          ['systemd:mariadb', resources],
          ['fs vip db', 'fs state db share vip'],
        ],
      }),
    );
    expect(remarks).toContainEqual(
      expect.objectContaining({ message: expect.stringContaining('That on /var/lib/nfs was not imported') }),
    );
    expect(findingsOf(design).filter(({ ruleId }) => ruleId.startsWith('nas/nfs-state'))).toEqual([]);
  });

  test('an NFS server without known clients depends on the network of its address', () => {
    const design = importedCluster({ 'crm.txt': [['systemd:mariadb', 'nfsserver']] });
    const { services, warnings } = analyzeResilience(engine.analyze(design), 1);
    expect(services).toMatchObject([
      { singlePointsOfFailure: expect.arrayContaining([elementsOf(design, 'floating-address')[0].networkId]) },
    ]);
    expect(warnings).toEqual([expect.stringContaining('placeholders')]);
  });

  test.each<[string, FileEdits, string[]]>([
    [
      'another protocol on one host',
      { 'z/r0.res': RUNNING_CLUSTER['r0.res']!.replace('net {', 'net { protocol A;') },
      [],
    ],
    ['no order', { 'crm.txt': [['order after_promotion', '# ']] }, ['The order of ms_data (promote) before g_db']],
    [
      'maintenance mode',
      { 'crm.txt': [['property ', 'property maintenance-mode=true ']] },
      ['The property maintenance-mode'],
    ],
  ])('%s is drift, and so is its correction', (_, edits, labels) => {
    const statements = labels.map((fieldLabel) => ({ change: 'changed', field: 'statements', fieldLabel }));
    const drift = (design: Design, files: Design) =>
      findDifferences({ design, isConfig: false }, { design: files, isConfig: true });
    expect(drift(importedCluster(), importedCluster(edits))).toMatchObject([
      { change: 'added', type: 'mistake' },
      ...statements,
    ]);
    expect(drift(importedCluster(edits), importedCluster())).toMatchObject([
      { change: 'removed', type: 'mistake' },
      ...statements,
    ]);
    expect(drift(importedCluster(edits), importedCluster(edits))).toEqual([]);
  });

  test('no two_node is drift, and so is its correction', () => {
    const without = importedCluster({ 'corosync.conf': [['two_node: 1', '']] });
    const drift = (design: Design, files: Design) =>
      findDifferences({ design, isConfig: false }, { design: files, isConfig: true });
    const changes = (second: string) =>
      ['twoNode', 'waitForAll'].map((field) => ({ change: 'changed', field, second }));
    expect(drift(importedCluster(), without)).toMatchObject(changes('false'));
    expect(drift(without, importedCluster())).toMatchObject(changes('true'));
    expect(drift(without, without)).toEqual([]);
  });

  test('unknown agents and options are kept', () => {
    const design = importedCluster({
      'crm.txt': [
        [
          'property ',
          'primitive queue ocf:acme:broker params size=9 meta migration-threshold=3\nproperty batch-limit=7 ',
        ],
      ],
      'r0.res': [['net {', 'syncer { rate 40M; al-extents 3389; }\n net { max-buffers 8000;']],
    });
    expect(elementsOf(design, 'service')[1]).toMatchObject({
      role: 'custom',
      agent: 'ocf:acme:broker',
      parameters: [{ name: 'size', value: '9' }],
      metaOptions: [{ value: '3' }],
    });
    expect(elementsOf(design, 'cluster')[0].extraProperties).toEqual([{ name: 'batch-limit', value: '7' }]);
    expect(elementsOf(design, 'drbd-resource')[0]).toMatchObject({
      resyncRate: 40_960,
      extraOptions: [
        { section: 'disk', name: 'al-extents' },
        { section: 'net', name: 'max-buffers' },
      ],
    });
  });
});

describe('unknown values', () => {
  const bundleOf = (design: Design) => generator.bundle(engine.analyze(design), { images: 'later' });
  const ruleIds = (design: Design): string[] => engine.analyze(design).findings.map(({ ruleId }) => ruleId);
  const accept = (design: Design, ids: readonly string[]): Design => ({
    ...design,
    waivers: Object.fromEntries(
      ids.map((elementId) => [
        waiverKey('common/value-not-imported', elementId),
        { ruleId: 'common/value-not-imported', elementId, reason: 'Checked' },
      ]),
    ),
  });

  test('no size, subnet or OS is invented', () => {
    const design = importFiles({ 'r0.res': RUNNING_CLUSTER['r0.res']! }).design;
    expect(elementsOf(design, 'disk').map(({ size }) => size)).toEqual([undefined, undefined]);
    expect(elementsOf(design, 'network')).toMatchObject([{ cidr: '' }]);
    expect(design.imported?.targetOsUnknown).toBe(true);
    expect(ruleIds(design)).not.toContain('common/subnet-malformed');
  });

  test('an unknown address takes the name of the address that is entered', () => {
    const design = importedCluster();
    const { id } = elementsOf(design, 'address').at(-1);
    const verdict = engine.fieldVerdict(design, id, 'ip', '192.0.2.2');
    expect(verdict.ok && verdict.edit(design, () => 'unused').elements[id]?.name).toBe('192.0.2.2');
  });

  test('a withheld finding returns when the value is entered or accepted', () => {
    const design = importedCluster();
    const [{ id }] = elementsOf(design, 'network');
    expect(ruleIds(patchElement(design, id, { cidr: 'ten' }))).toContain('common/subnet-malformed');
    expect(ruleIds(accept(design, [id]))).toContain('common/subnet-malformed');
  });

  test('the bundle asks for them, and is generated once they are given', () => {
    let design = importedCluster();
    expect(bundleOf(design)).toMatchObject({
      ok: false,
      error: { message: expect.stringMatching(/the target OS; .*“Subnet” of network replication/) },
    });
    for (const [at, { id }] of elementsOf(design, 'network').slice(0, 2).entries())
      design = patchElement(design, id, { cidr: `10.${at + 1}.0.0/24` });
    for (const [at, { id }] of elementsOf(design, 'address').slice(-2).entries())
      design = patchElement(design, id, { ip: `192.0.2.${at + 1}` });
    design = accept(
      engine.setTargetOs('el-9')(design, () => 'unused'),
      [elementsOf(design, 'service')[0].id],
    );
    expect(design.imported).toEqual({ sources: expect.any(Array), keepsStatements: true });
    expect(findingsOf(design).filter(({ severity }) => severity === 'error')).toEqual([]);
    const preflight = bundleText(design, /00-preflight/);
    expect(preflight).toContain('the key of the running cluster would be replaced');
    expect(preflight).toContain('the shared secret of the running resources would be replaced');
    expect(bundleOf(design)).toMatchObject({ ok: true });
  });
});

describe('secrets', () => {
  test.each<[string, string]>([
    [
      'DRBD',
      'resource r0 { net { shared-secret "hunter2 \\" hunter2"; } on a { device minor 0; address 10.0.0.1:1; } }',
    ],
    [
      'DRBD on the next line',
      'resource r0 { net { shared-secret\n hunter2; } on a { device minor 0; address 10.0.0.1:1; } }',
    ],
    ['a CIB', FORMAT_SAMPLES.cib],
    ['a CIB on one line', FORMAT_SAMPLES.cib.replaceAll('\n', '')],
    ['pcs', FORMAT_SAMPLES.pcs],
    [
      'a quoted word of crmsh',
      'node a\nprimitive f stonith:fence_apc_snmp params "community=x hunter2" passwd=\'a "hunter2\' snmp_priv_passwd=a,hunter2',
    ],
    [
      'a service',
      'node a\nprimitive db mysql params replication_passwd=hunter2 url="mysql://me:hunter2@db" extra="--password=hunter2 -v"',
    ],
    [
      'names without the word password',
      'node a\nprimitive f stonith:fence_ipmilan params hexadecimal_kg=hunter2 password=a<hunter2\nprimitive q rabbitmq params erlang_cookie=hunter2',
    ],
    ['fstab', '/dev/sdb /srv xfs defaults 0 0\n//files/share /mnt cifs username=me,password=hunter2 0 0'],
    ['GlusterFS', `${FORMAT_SAMPLES['gluster-text']}auth.password: hunter2`],
    [
      'drbd-reactor',
      FORMAT_SAMPLES.reactor.replace('"mariadb.service"', '"ocf:heartbeat:iSCSITarget t incoming_password=hunter2"'),
    ],
  ])('are removed from %s, and the report says so', (_, input) => {
    const result = importFiles({ input });
    expect(JSON.stringify(result) + printDesign(result.design)).not.toContain('hunter2');
    expect(result.secrets[0]).toEqual({
      place: expect.stringMatching(/^input:\d+$/),
      message: expect.stringMatching(/was removed\.$/),
    });
  });

  test('leave the settings beside them, and a placeholder', () => {
    const { design } = importFiles({
      input: 'node a\nprimitive p app params list="user=me,password=x,vers=3" words="password=x keepalives=1"',
    });
    expect(elementsOf(design, 'service')[0].parameters).toEqual([
      { name: 'list', value: 'user=me,password=CHANGE_ME,vers=3' },
      { name: 'words', value: 'password=CHANGE_ME keepalives=1' },
    ]);
  });

  test('are not quoted in an error', () => {
    const errors = errorsOf({ 'r0.res': 'resource r0 {\n net { shared-secret hunter2 }\n}' });
    expect(errors).toEqual(['r0.res:2: A semicolon is missing after "shared-secret REMOVED".']);
  });

  test('a comment that lists option names changes nothing', () => {
    expect(
      differences(
        importedCluster(),
        importedCluster({ 'r0.res': [['  net {', '  # cram-hmac-alg shared-secret\n  net {']] }),
      ),
    ).toEqual([]);
  });
});

describe('malformed files', () => {
  test.each([
    ['r0.res', 'resource r0 {\n  on a {\n}', '1: The section "resource" has no closing brace.'],
    ['r0.res', 'resource r0 {\n  devise /dev/drbd0;\n}', '2: "devise" is not valid in a resource section.'],
    ['r0.res', 'common { }\ninclude "r0.res";', '2: The file includes itself.'],
    ['corosync.conf', 'totem {\n  version 2\n}', '2: Expected "name: value", "name {" or "}", but found "version 2".'],
    [
      'cib.xml',
      '<cib>\n<configuration>\n</cib>',
      '3: The XML is malformed: Missing end tag for element configuration.',
    ],
    ['crm.txt', 'node a\nprimitive p Dummy params x="y', '2: A closing quote (") is missing.'],
    ['r0.toml', '[[promoter]]\nstart = [,]', '2: Invalid TOML document: invalid value.'],
    ['info.txt', 'Volume Name: v\nNumber of Bricks: 2\nBrick1: a:/b', '2: The volume has 2 bricks, but 1 are listed.'],
    ['lsblk.json', '{"blockdevices": [\n{"size": "1G"}]}', '2: The device has no name. Include the column NAME.'],
  ])('%s: %j', (name, text, error) => {
    expect(errorsOf({ [name]: text })).toEqual([`${name}:${error}`]);
    const { design, files, lines } = importFiles({ ...RUNNING_CLUSTER, [name]: text });
    expect(files.map((file) => file.name)).toEqual(Object.keys(RUNNING_CLUSTER).filter((other) => other !== name));
    expect(lines.filter(({ file, mark }) => file === name && mark !== 'left-out')).toEqual([]);
    expect(
      findingsOf(design).flatMap(({ ruleId, severity, origin, message }) =>
        ruleId === 'common/file-not-imported' ? `${severity} ${origin?.file}:${origin?.line}: ${message}` : [],
      ),
    ).toEqual([`error ${name}:${error} The design lacks this part of ${name}.`]);
  });

  test('an include that is not among the files is listed and not followed', () => {
    const { remarks } = importFiles(editedFiles({ 'drbd.conf': 'include "/etc/passwd";\ninclude "drbd.d/*.res";' }));
    expect(remarks.filter(({ place }) => place.startsWith('drbd.conf'))).toEqual([
      { place: 'drbd.conf:1', message: '"/etc/passwd" is not among the given files and was not read.' },
    ]);
  });

  test.each(['<!ENTITY x SYSTEM "file:///etc/hostname">', '<!ENTITY y "yy"><!ENTITY x "&y;&y;&y;">'])(
    'the entity in %s is not expanded',
    (declaration) => {
      const cib = `<!DOCTYPE cib [${declaration}]>\n<cib><configuration><nodes><node id="1" uname="&x;"/></nodes></configuration></cib>`;
      expect(errorsOf({ cib })).toEqual(["cib:2: The XML is malformed: Named entity isn't defined: &x;."]);
    },
  );
});

describe('limits', () => {
  const zip = (files: Record<string, Uint8Array>) =>
    decodeConfigFiles([{ name: 'a.zip', bytes: zipSync(files), isFound: false }]);

  test.each<[string, string, RegExp]>([
    ['nested XML', `<cib>${'<a>'.repeat(100_000)}${'</a>'.repeat(100_000)}</cib>`, /nest/],
    ['nested DRBD sections', `resource r0 ${'{ a '.repeat(100_000)}`, /64 levels/],
    ['nested Corosync sections', 'totem {\n'.repeat(100_000), /64 levels/],
    ['nested devices', `{"blockdevices":${'[{"name":"a","children":'.repeat(10_000)}`, /64/],
    ['too much text', `totem {\n${'#'.repeat(MAX_CONFIG_LENGTH)}`, /16,000,000 characters/],
    [
      'too many elements',
      Array.from({ length: MAX_IMPORTED_ELEMENTS }, (_, at) => `/e/${at} a(rw)`).join('\n'),
      /20,000 elements/,
    ],
  ])('%s is refused', (_, input, message) => {
    expect(errorsOf({ input })).toEqual([expect.stringMatching(message)]);
  });

  test('an archive is read in memory, whatever its paths are', () => {
    expect(zip({ '../../etc/fstab': strToU8('x') })).toEqual({
      ok: true,
      value: [{ name: 'a.zip/../../etc/fstab', text: 'x', isFound: true }],
    });
  });

  test('an archive that unpacks past a limit is refused', () => {
    expect(zip({ a: new Uint8Array(MAX_FILE_BYTES + 1) })).toMatchObject({
      error: [{ message: expect.stringContaining('64 MB') }],
    });
    const many = Object.fromEntries(
      Array.from({ length: MAX_CONFIG_FILES + 1 }, (_, at) => [`f${at}`, new Uint8Array()]),
    );
    expect(zip(many)).toMatchObject({ error: [{ message: expect.stringContaining('10,000') }] });
  });

  test('a comment in Latin-1 is accepted', () => {
    const bytes = Buffer.from(`# Gr\u00f6\u00dfe\n${RUNNING_CLUSTER['r0.res']}`, 'latin1');
    expect(decodeConfigFiles([{ name: 'r0.res', bytes, isFound: false }])).toMatchObject({
      value: [{ text: expect.stringContaining('resource r0') }],
    });
  });
});
