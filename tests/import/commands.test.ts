import { describe, expect, test } from 'vitest';
import { decodeConfigFiles } from '../../src/platform/decodeConfigFiles.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { withoutHang } from '../support/withoutHang.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { RUNNING_CLUSTER } from './formatSamples.ts';
import { importFiles, tryImport } from './runningCluster.ts';

const SETUP = `pcs cluster setup forest oak elm
pcs resource create data ocf:linbit:drbd drbd_resource=r0 promotable promoted-max=1 notify=true
pcs resource create fs Filesystem device=/dev/drbd0 directory=/srv/old fstype=ext4
pcs constraint colocation add fs with Promoted data-clone
`;
const UPDATE = 'pcs resource update fs directory=/srv/new';
const CREATE = 'gluster volume create mail oak:/b/mail elm:/b/mail';

const pathsIn = (files) =>
  elementsOf(importFiles({ 'r0.res': RUNNING_CLUSTER['r0.res'], ...files }).design, 'mount').map(({ path }) => path);
const lastLine = (paste: string) => importFiles({ paste }).lines.at(-1);
const bricksOf = (paste: string): string =>
  elementsOf(importFiles({ paste }).design, 'brick')
    .map(({ name }) => name.replace('mail on ', ''))
    .join(' ');

describe('prompts', () => {
  test.each([
    '# ',
    '#',
    '$ sudo ',
    '% ',
    '❯ ',
    '➜  ~ ',
    '[root@oak ~]# ',
    '[ALL]# ',
    'root@oak:/etc# ',
    '(venv) kim@oak:~$ sudo -E ',
    'oak:~ # ',
    'oak# ',
    'oak ~ # ',
    'bash-4.2# ',
    'kim@oak ~ % ',
    '  12  ',
    '3. ',
    '- ',
    '$ ssh root@elm ',
    '$ /usr/sbin/',
  ])('%j is removed before the commands of every program', (prompt) => {
    const typed = (text: string): string => text.trim().replace(/^/gm, () => prompt);
    expect(pathsIn({ paste: typed(SETUP + UPDATE) })).toEqual(['/srv/new']);
    expect(pathsIn({ paste: typed(`${SETUP}crm resource param fs set directory /srv/new`) })).toEqual(['/srv/new']);
    expect(bricksOf(typed(`${CREATE}\ngluster volume add-brick mail ash:/b/mail`))).toBe('oak elm ash');
    expect(lastLine(typed(`${CREATE}\ndrbdadm primary r0`))).toMatchObject({
      mark: 'left-out',
      reason: expect.stringContaining('may change'),
    });
  });

  test('the shells of crm and gluster are prompts too', () => {
    expect(pathsIn({ paste: `${SETUP}crm(live)resource# param fs set directory /srv/new` })).toEqual(['/srv/new']);
    expect(bricksOf('gluster> volume create mail oak:/b/mail elm:/b/mail')).toBe('oak elm');
  });

  test('a short prompt names the host of the output', () => {
    const { design } = importFiles({ paste: 'oak# cat /etc/fstab\n/dev/sdb /srv xfs defaults 0 0' });
    expect(elementsOf(design, 'server')).toMatchObject([{ hostName: 'oak' }]);
  });

  test('among commands without a prompt, a hash sign starts a comment', () => {
    expect(pathsIn({ paste: `${SETUP}# ${UPDATE}` })).toEqual(['/srv/old']);
    expect(lastLine(`${SETUP}# ${UPDATE}`)).toMatchObject({
      mark: 'left-out',
      reason: expect.stringContaining('in a comment'),
    });
  });
});

describe('commands in sentences', () => {
  test.each([
    `Then I ran "${UPDATE}" on the first node.`,
    `Then I ran “${UPDATE}”.`,
    `Run \`sudo ${UPDATE}\` to move it.`,
    `'${UPDATE}'`,
    `\`# ${UPDATE}\``,
    `After that we did ${UPDATE} and rebooted.`,
    `The last step is: ${UPDATE}.`,
    'Then I ran "pcs resource update\nfs directory=/srv/new" and waited.',
    'I ran "pcs resource update fs directory="/srv/new"" there.',
    `I ran \`pcs resource disable fs\`, then \`${UPDATE}\`.`,
  ])('%j is applied', (sentence) => {
    expect(pathsIn({ paste: SETUP + sentence })).toEqual(['/srv/new']);
    expect(lastLine(SETUP + sentence)).toMatchObject({ mark: 'used' });
  });

  test.each([
    [`Should I run "${UPDATE}"?`, 'does not say'],
    [`I did not run \`${UPDATE}\`.`, 'does not say'],
    [`If you want to start over, run \`pcs resource disable fs\` and \`${UPDATE}\`.`, 'does not say'],
    [`Run \`${UPDATE}\` if the path is wrong.`, 'does not say'],
    [`Warning: use '${UPDATE}' for that`, 'does not say'],
    [`I ran "${UPDATE}", but it failed.`, 'failed'],
    ['I think pcs node standby makes things worse.', 'where this command ends'],
    ['I used `pcs resource create` for that.', 'requires an id'],
    ['Then I ran "drbdadm invalidate r0" on it.', 'may change'],
  ])('%j is listed', (sentence, reason) => {
    const { design, remarks } = importFiles({ paste: SETUP + sentence });
    expect(elementsOf(design, 'mount')).toMatchObject([{ path: '/srv/old' }]);
    expect(elementsOf(design, 'member')).toHaveLength(2);
    expect(remarks).toContainEqual({ place: 'paste:5', message: expect.stringContaining(reason) });
  });

  test('a condition holds for the rest of its sentence, also on the next line', () => {
    const paste = `${CREATE}\nIf you no longer need it, run \`gluster volume stop mail\` and\nthen \`gluster volume delete mail\`.`;
    expect(bricksOf(paste)).toBe('oak elm');
    expect(importFiles({ paste }).lines.map(({ mark }) => mark)).toEqual(['used', 'left-out', 'left-out']);
  });

  test.each(['We have a gluster volume with three bricks.', 'The output of `pcs status` is fine.'])(
    '%j is prose',
    (text) => {
      expect(lastLine(SETUP + text)).toMatchObject({ mark: 'prose' });
    },
  );
});

describe('several files', () => {
  const given = (files: Record<string, string>, isFound = false) => {
    const raw = Object.entries(files).map(([name, text]) => ({ name, bytes: new TextEncoder().encode(text), isFound }));
    return importConfig(decodeConfigFiles(raw).value, { newId: sequentialIds() }).value;
  };

  test('a script changes the resources of another, whichever is given first', () => {
    const [setup, adjust] = [`#!/bin/sh\n${SETUP}`, `#!/bin/sh\n${UPDATE}\n`];
    expect(pathsIn({ 'setup.sh': setup, 'adjust.sh': adjust })).toEqual(['/srv/new']);
    expect(pathsIn({ 'adjust.sh': adjust, 'setup.sh': setup })).toEqual(['/srv/new']);
  });

  test('the order of the arguments decides between independent changes', () => {
    const other = 'pcs resource update fs directory=/srv/other';
    const pathOf = (files) => elementsOf(given(files).design, 'mount')[0].path;
    expect(pathOf({ setup: SETUP, z: other, a: UPDATE })).toBe('/srv/new');
    expect(pathOf({ setup: SETUP, a: UPDATE, z: other })).toBe('/srv/other');
  });

  test('a script in a folder is skipped with its true reason', () => {
    const { skipped } = given({ 'r0.res': RUNNING_CLUSTER['r0.res'], 'setup.sh': `#!/bin/sh\n${SETUP}` }, true);
    expect(skipped).toEqual([{ place: 'setup.sh', message: expect.stringContaining('give the file separately') }]);
  });

  test('scripts that set up different clusters give two clusters', () => {
    const { design } = importFiles({
      a: SETUP,
      b: 'pcs cluster setup park ash yew\npcs resource create web systemd:nginx',
    });
    expect(elementsOf(design, 'cluster').map(({ name }) => name)).toEqual(['forest', 'park']);
  });

  test('gluster commands change the volume of another file', () => {
    const { design } = importFiles({ grow: 'gluster volume add-brick mail ash:/b/mail', create: CREATE });
    expect(elementsOf(design, 'brick')).toHaveLength(3);
  });
});

describe('commands beside a printed configuration', () => {
  const PRINTED = `$ crm configure show\n${RUNNING_CLUSTER['crm.txt']}`;
  const INFO = '$ gluster volume info\nVolume Name: mail\nType: Distribute\nBricks:\nBrick1: oak:/b/mail\n';

  test('a later command changes it', () => {
    expect(pathsIn({ paste: `${PRINTED}$ ${UPDATE}` })).toEqual(['/srv/new']);
    expect(bricksOf(`${INFO}$ gluster volume add-brick mail elm:/b/mail`)).toBe('oak elm');
  });

  test('an earlier command is left out, because the configuration has its result', () => {
    expect(pathsIn({ paste: `$ ${UPDATE}\n${PRINTED}` })).toEqual(['/srv/db']);
    expect(importFiles({ paste: `$ ${CREATE}\n${INFO}` }).lines[0]).toMatchObject({
      mark: 'left-out',
      reason: expect.stringContaining('paste:3'),
    });
  });

  test('of the configurations before and after a command, the later is imported without a conflict', () => {
    const paste = `${PRINTED}$ ${UPDATE}\n${PRINTED.replace('/srv/db', '/srv/new')}`;
    expect(pathsIn({ paste })).toEqual(['/srv/new']);
    expect(findingsOf(importFiles({ paste }).design).map(({ ruleId }) => ruleId)).not.toContain('common/copies-differ');
  });

  test('a listing of one resource keeps the nodes and constraints of earlier commands', () => {
    const listing =
      '$ pcs resource config fs\nResource: fs (class=ocf provider=heartbeat type=Filesystem)\n  Attributes: device=/dev/drbd0 directory=/srv/new fstype=ext4';
    const paste = SETUP + listing;
    expect(pathsIn({ paste })).toEqual(['/srv/new']);
    expect(
      importFiles({ paste })
        .lines.slice(0, 4)
        .map(({ mark }) => mark),
    ).toEqual(['used', 'used', 'left-out', 'used']);
  });
});

describe('gluster commands', () => {
  const REPLICATED = 'gluster volume create mail replica 2 a:/b b:/b c:/b d:/b\n';

  test('a guide that promises replicas but gives no replica count gets that finding', () => {
    const { design } = importFiles({
      paste: `To get a mirror, run:\n\n    # ${CREATE}\n    # gluster volume start mail\n`,
    });
    expect(findingsOf(design).map(({ ruleId }) => ruleId)).toContainEqual(expect.stringContaining('no-copies'));
  });

  test.each([
    ['add-brick mail e:/b f:/b', 'a b c d e f'],
    ['add-brick mail replica 3 e:/b f:/b', 'a b e c d f'],
    ['add-brick mail replica 3 arbiter 1 e:/b f:/b', 'a b e c d f'],
    ['remove-brick mail c:/b d:/b force', 'a b'],
    ['remove-brick mail c:/b d:/b start', 'a b c d'],
    ['remove-brick mail replica 1 b:/b d:/b force', 'a c'],
    ['replace-brick mail b:/b e:/b commit force', 'a e c d'],
    ['delete mail\ngluster volume create mail e:/b', 'e'],
    ['create mail replica 2 s{1..2}:/b', 's1 s2'],
    ['start mail;gluster volume add-brick mail e:/b f:/b', 'a b c d e f'],
    ['add-brick mail e:/b\n  f:/b force', 'a b c d e f'],
  ])('%j gives the bricks %s', (command, bricks) => {
    expect(bricksOf(`${REPLICATED}gluster volume ${command}`)).toBe(bricks);
  });

  test.each([
    ['volume add-brick mail e:/b', 'multiple of 2'],
    ['volume remove-brick mail b:/b c:/b force', 'whole sets'],
    ['volume replace-brick mail x:/b e:/b commit force', 'has no brick'],
    ['volume start other', 'No earlier command'],
    ['volume quota mail enable', 'gluster volume info'],
    ['volume heal mail full', 'does not change the configuration'],
    ['peer probe e', 'holds no brick'],
    ['volume add-brick mail e:/b f:/b\nvolume add-brick: failed: Host e is not in the pool', 'it failed'],
  ])('%j is listed', (command, reason) => {
    const paste = `${REPLICATED}gluster ${command}`;
    expect(bricksOf(paste)).toBe('a b c d');
    expect(importFiles({ paste }).remarks).toContainEqual({
      place: 'paste:2',
      message: expect.stringContaining(reason),
    });
  });

  test('reset removes an option', () => {
    const paste = `${REPLICATED}gluster v set mail network.ping-timeout 5\ngluster v reset mail ping-timeout`;
    expect(elementsOf(importFiles({ paste }).design, 'gluster-volume')).toMatchObject([{ pingTimeout: 42 }]);
  });
});

describe('scripts', () => {
  test('variables with a plain value are expanded, and here-documents are read', () => {
    const script = `#!/bin/bash\nDIR=/srv/new\ncat >/etc/drbd.d/r0.res <<EOF\n${RUNNING_CLUSTER['r0.res']}EOF\n${SETUP.replace('/srv/old', '"$DIR"')}`;
    const { design, lines } = importFiles({ 'setup.sh': script });
    expect(elementsOf(design, 'mount')).toMatchObject([{ path: '/srv/new' }]);
    expect(elementsOf(design, 'drbd-replica').map(({ imported }) => imported.isAssumed)).toEqual([
      undefined,
      undefined,
    ]);
    expect(lines.filter(({ mark }) => mark !== 'used').map(({ text }) => text.trim().split(' ')[0])).toEqual([
      '#!/bin/bash',
      'shared-secret',
    ]);
  });

  test('each call that may change the system is listed, whatever its program', () => {
    const { remarks } = importFiles({
      'setup.sh': `#!/bin/sh\n${SETUP}echo done\n./prepare disks && ls\ncrm_attribute -n a -v 1\necho x >>/etc/hosts\n`,
    });
    expect(remarks.filter(({ message }) => message.includes('may change')).map(({ place }) => place)).toEqual([
      'setup.sh:7',
      'setup.sh:8',
      'setup.sh:9',
    ]);
  });

  test.each([
    ['for n in 1 2; do pcs resource create web$n systemd:nginx; done', 'needs a shell'],
    ['crm resource move web elm', 'No earlier command creates "web"'],
    ['pcs resource ban fs <node>', 'placeholder'],
    ['pcs node standby ash', 'no node named "ash"'],
  ])('%j adds no element', (command, reason) => {
    expect(importFiles({ paste: SETUP + command }).design).toEqual(importFiles({ paste: SETUP }).design);
    expect(lastLine(SETUP + command)).toMatchObject({ mark: 'left-out', reason: expect.stringContaining(reason) });
  });

  test('the status of a file that pcs edits is not the status of the cluster', () => {
    const paste = `${SETUP}$ pcs -f new.xml resource status\n  * fs\t(ocf:heartbeat:Filesystem):\t Stopped`;
    expect(importFiles({ paste }).design.elements).toEqual(importFiles({ paste: SETUP }).design.elements);
    expect(lastLine(paste)).toMatchObject({ mark: 'left-out', reason: expect.stringContaining('status of a file') });
  });

  test('a paste whose only command failed says so', () => {
    expect(
      tryImport({ paste: `# ${CREATE}\nvolume create: mail: failed: Host elm is not connected` }).error,
    ).toContainEqual({
      place: 'paste:1',
      message: expect.stringContaining('not connected'),
    });
  });

  test.each([
    ['sentences', 'I ran "pcs resource update fs x=1" and `drbdadm up r0`. '.repeat(60)],
    ['open quotes', '"pcs resource '.repeat(300)],
    ['wrappers', `$ ${'sudo -E ssh a '.repeat(300)}`],
    ['braces', `$ gluster volume set a b ${'{1..999}'.repeat(40)}`],
    ['bricks', `gluster v create a\n${'a:/'.repeat(130)}!`],
    ['terminal codes', `\u001b]0;${'\u001b['.repeat(2_000)}`],
  ])('many lines of %s do not hang the import', (_, line) => {
    expect(withoutHang(() => tryImport({ paste: SETUP + `${line}\n`.repeat(200) }))).toHaveProperty('ok');
  });
});
