import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { template, test } from './quorate.ts';

const TEMPLATES = ['drbd-single-primary', 'drbd-cross-link', 'drbd-dual-primary', 'san', 'nas', 'glusterfs'];
const GALLERY = [
  'drbd-tie-breaker',
  'drbd-two-sites',
  'drbd-recovery-site',
  'gluster-arbiters',
  'ha-nfs',
  'san-fabrics',
  'groupware',
  'postgresql-drbd',
  'san-guests',
  'drbd-iscsi',
  'kolab-tiers',
  'web-application',
];

test('the command prints its help', async ({ quorate }) => {
  expect((await quorate(['templates'])).out).toBe([...TEMPLATES, ...GALLERY].map((id) => `${id}\n`).join(''));
  expect((await quorate(['--version'])).out).toMatch(/^\d+\.\d+\.\d+\n$/);
  const help = await quorate(['--help']);
  expect(help.status).toBe(0);
  for (const word of [
    'templates',
    'new',
    'render',
    'simulate',
    'check',
    'rules',
    'explain',
    'bundle',
    'import',
    'serve',
  ])
    expect(help.out).toContain(`quorate ${word}`);
});

test('new selects a target OS, with the DRBD version that it needs', async ({ quorate }) => {
  const made = async (...options: string[]) => (await quorate(['new', 'drbd-single-primary', ...options])).out;
  expect(await made()).toContain('"targetOs": "debian-13"');
  expect(await made('--target-os', 'ubuntu-26.04')).toContain('"targetOs": "ubuntu-26.04"');
  expect(await made('--target-os', 'el-9')).toContain('"generation": "9"');
  expect((await quorate(['new', 'nas', '--target-os', 'plan9'])).status).toBe(2);
});

for (const id of TEMPLATES) {
  test(`${id}: made, checked, drawn and bundled without a file in between`, async ({ folder, quorate }) => {
    const design = (await quorate(['new', id])).out;
    expect((await quorate(['check', '-'], design)).status).toBe(0);
    expect((await quorate(['render', '-'], design)).out).toMatch(/^digraph \w+ \{/);
    expect((await quorate(['render', '-', '--format', 'svg', '--style', 'workbench'], design)).out).toContain('<svg ');
    const target = folder.path(id);
    expect(await quorate(['bundle', '-', '-o', target], design)).toEqual({
      status: 0,
      out: '',
      err: expect.stringMatching(/^The bundle has \d+ example values\..*\n( {2}.+: .+\n)+$/),
    });
    expect(readFileSync(join(target, 'README.md'), 'utf8')).toContain('| Device address | 10.3.1.31 |');
    expect(readdirSync(target)).toContain('MANIFEST.sha256');
    expect(readFileSync(join(target, 'design.quorate.json'), 'utf8')).toBe(design);
    const zip = folder.path(`${id}.zip`);
    expect((await quorate(['bundle', '-', '-o', zip], design)).status).toBe(0);
    const bytes = readFileSync(zip);
    expect((await quorate(['bundle', '-', '-o', zip], design)).status).toBe(0);
    expect(readFileSync(zip).equals(bytes)).toBe(true);
    expect(spawnSync('sha256sum', ['-c', 'MANIFEST.sha256'], { cwd: target, encoding: 'utf8' }).status).toBe(0);
  });
}

test('an operator asks what happens when servers fail, and which name was meant', async ({ quorate }) => {
  const design = template('drbd-single-primary');
  expect((await quorate(['simulate', '-'], design)).out).toContain(
    '- alice is primary for kolab; bob is secondary and cannot read',
  );
  const failed = await quorate(['simulate', '-', '--fail', 'alice,disk-bob-kolab'], design);
  expect(failed.status).toBe(0);
  expect(failed.out).toMatch(/Status\n- No server is primary for kolab; alice is down; bob has lost its disk\./);
  expect(failed.out).toContain('- bob is promoted for kolab.');
  expect(await quorate('simulate - --fail alice --fail disk-bob-kolab', design)).toEqual(failed);
  expect(await quorate(['simulate', '-', '--fail', 'Data Disk'], design)).toMatchObject({
    status: 2,
    err: expect.stringContaining('"Data Disk" is ambiguous. Use one of these IDs: disk-alice-kolab, disk-bob-kolab'),
  });
  expect((await quorate(['simulate', '-', '--fail', 'IMAP'], design)).err).toContain(
    'the failure of IMAP cannot be simulated directly.',
  );
  expect((await quorate(['simulate', '-', '--fail', 'zoe'], design)).err).toContain(
    'no element with the name or ID "zoe"',
  );
});

test('a reviewer reads findings as JSON and SARIF, and the exit code indicates errors', async ({ folder, quorate }) => {
  const design = template('drbd-dual-primary').replace('"gfs2"', '"ext4"');
  const json = await quorate(['check', '-', '--format', 'json'], design);
  expect(json.status).toBe(1);
  const findings = JSON.parse(json.out) as Record<string, string>[];
  expect(Object.keys(findings[0] ?? {})).toEqual([
    'ruleId',
    'severity',
    'elementId',
    'elementName',
    'message',
    'remedy',
    'source',
  ]);
  expect(findings[0]?.['severity']).toBe('error');
  const sarif = JSON.parse((await quorate(['check', '-', '--format', 'sarif'], design)).out) as { version: string };
  expect(sarif.version).toBe('2.1.0');
  expect((await quorate(['check', '-'], design)).out).toContain('error');
  const blocked = await quorate(['bundle', '-', '-o', folder.path('blocked')], design);
  expect(blocked.status).toBe(1);
  expect(blocked.err).toContain('no bundle was written');
});

test('an author draws one server with a title and a legend', async ({ quorate }) => {
  const design = template('drbd-single-primary');
  const dot = (await quorate(['render', '-', '--only', 'alice'], design)).out;
  expect(dot).toContain('<b>alice</b> · Master');
  expect(dot).not.toContain('Slave');
  const svg = (await quorate(['render', '-', '--only', 'alice', '--format', 'svg', '--title', '--legend'], design)).out;
  expect(svg).toMatch(/<text [^>]*font-size="16"[^>]*>DRBD, single-primary<\/text>/);
  expect(svg).toMatch(/>active server<\/text>/);
  expect(svg).not.toContain('<metadata>');
});

test('render omits finding badges and embeds the design on request', async ({ quorate }) => {
  const design = template('drbd-dual-primary').replace('"gfs2"', '"ext4"');
  const svg = async (...flags: string[]) =>
    (await quorate(['render', '-', '--format', 'svg', '--style', 'workbench', ...flags], design)).out;
  expect(await svg()).toContain('has an error');
  expect(await svg()).not.toContain('<metadata>');
  expect(await svg('--embed')).toContain('<metadata>');
  expect(await svg('--no-badges')).not.toContain('has an error');
});

test('a Graphviz figure has no badges, and does not name findings in its tooltips either', async ({ quorate }) => {
  const design = template('drbd-dual-primary').replace('"gfs2"', '"ext4"');
  const { status, out } = await quorate('render - --format svg --style docs', design);
  expect([status, out]).toEqual([0, expect.not.stringContaining('has an error')]);
});

test('an engineer reads the catalogue and the page of a rule', async ({ quorate }) => {
  const rules = JSON.parse((await quorate(['rules', '--format', 'json'])).out) as Record<string, unknown>[];
  expect(rules.length).toBeGreaterThanOrEqual(220);
  expect((await quorate(['rules'])).out.split('\n').length).toBe(rules.length + 1);
  for (const { id } of rules.filter((_, at) => at % 40 === 0)) {
    expect((await quorate(['explain', String(id)])).out.split('\n')[0]).toBe(`# ${String(id)}`);
  }
  const onFencing = (await quorate(['rules', 'Fencing', 'drbd/'])).out.trim().split('\n');
  expect(onFencing.length).toBeLessThan(rules.length / 4);
  for (const line of onFencing) expect(line).toMatch(/^drbd\//);
  expect(onFencing.join('\n')).toContain('drbd/no-fencing-no-quorum');
  expect(await quorate(['rules', 'xyzzy'])).toMatchObject({
    status: 2,
    err: expect.stringContaining('no rule matches'),
  });
  expect((await quorate(['explain', 'Fencing is disabled'])).err).toContain('cluster/fencing-off');
  const slip = await quorate(['explain', 'drbd/no-primry']);
  expect(slip.status).toBe(2);
  expect(slip.err).toContain('drbd/no-primary');
});

test('an engineer previews and applies the safe fixes', async ({ folder, quorate }) => {
  const file = folder.path('careless.json');
  const careless = template('drbd-dual-primary').replace('"protocol": "C"', '"protocol": "A"');
  writeFileSync(file, careless);
  expect((await quorate(['check', file])).status).toBe(1);
  const trial = await quorate(['check', file, '--fix', '--dry-run']);
  expect(trial.status).toBe(1);
  expect(trial.err).toMatch(/^would fix drbd\/dual-primary-needs-protocol-c: .*C\.$/m);
  expect(trial.out).not.toContain('dual-primary-needs-protocol-c');
  expect(trial.out).toContain(`${file} (after fixes): 0 errors`);
  expect(readFileSync(file, 'utf8')).toBe(careless);
  const other = folder.path('mended.json');
  const mended = await quorate(['check', file, '--fix', '-o', other, '--format', 'json']);
  expect(mended.status).toBe(0);
  expect((JSON.parse(mended.out) as { severity: string }[]).filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(readFileSync(file, 'utf8')).toBe(careless);
  expect((await quorate(['check', file, '--fix'])).status).toBe(0);
  expect(readFileSync(file, 'utf8')).toBe(readFileSync(other, 'utf8'));
  expect((await quorate(['check', file, '--fix'])).err).toContain('No safe fixes are available');
});

describe('bad input ends with 2 and a message that names the place', () => {
  const good = template('nas');
  const cases: readonly (readonly [string, readonly string[], string, RegExp])[] = [
    ['no command', [], '', /no command specified/],
    ['an unknown command', ['draw'], '', /unknown command "draw"/],
    ['an unknown template', ['new', 'ceph'], '', /Unknown template "ceph"/],
    ['a fix of standard input', ['check', '-', '--fix'], good, /specify a file/],
    ['an unknown rule', ['explain', 'x/y'], '', /unknown rule "x\/y"/],
    ['an unknown option', ['render', '-', '--colour', 'red'], good, /colour/],
    ['a part that is not there', ['render', '-', '--only', 'mallory'], good, /"mallory"/],
    ['an unknown format', ['render', '-', '--format', 'gif'], good, /dot, svg/],
    ['a missing file', ['check', 'missing.json'], '', /missing\.json: no such file/],
    ['a file that is no JSON', ['check', '-'], 'hello', /standard input: Unknown file format/],
    ['broken JSON', ['check', '-'], '{"a" 1}', /standard input: line 1, column 6: .*not valid JSON/],
    ['a truncated file', ['check', '-'], good.slice(0, 500), /truncated/],
    [
      'a newer version',
      ['check', '-'],
      good.replace('"nas": 1', '"nas": 9'),
      /\/versions\/nas: .*newer version of Quorate/,
    ],
    [
      'a dangling reference',
      ['check', '-'],
      good.replaceAll('"serverId": "server-kolab1"', '"serverId": "server-gone"'),
      /server-gone.*does not exist in the design/,
    ],
    ['DOT where a design is wanted', ['check', '-'], 'digraph { a -> b }', /quorate import/],
    ['a design where DOT is wanted', ['import', '-'], good, /already a Quorate design/],
    ['text that is no DOT', ['import', '-'], 'digraph { a -> ', /./],
  ];
  for (const [what, args, input, message] of cases) {
    test(what, async ({ quorate }) => {
      const run = await quorate(args, input);
      expect(run.err).toMatch(message);
      expect(run.out).toBe('');
      expect(run.status).toBe(2);
    });
  }
});

test('a graph without storage is imported as boxes and arrows', async ({ quorate }) => {
  const run = await quorate(['import', '-'], 'digraph { a -> b [weight=2] }');
  expect(run).toMatchObject({ status: 0, err: expect.stringContaining('not kept: weight') });
  expect(run.out.match(/"type": "(box|arrow)"/g)).toHaveLength(3);
});

test('50 MB of noise are refused quickly and clearly', async ({ folder, quorate }) => {
  const file = folder.path('noise.json');
  writeFileSync(file, 'x'.repeat(50_000_000));
  expect(statSync(file).size).toBe(50_000_000);
  expect(await quorate(['check', file])).toMatchObject({ status: 2, err: expect.stringContaining('The limit is') });
});

test('a bundle is never written into a folder with other files', async ({ folder, quorate }) => {
  const design = template('nas');
  folder.write('notes.txt', 'mine');
  const run = await quorate(['bundle', '-', '-o', folder.root], design);
  expect(run.status).toBe(2);
  expect(run.err).toContain('not empty');
});

test('a malformed name is not written to a file, even if its finding is waived', async ({ folder, quorate }) => {
  const design = JSON.parse(template('drbd-single-primary')) as {
    elements: Record<string, { hostName: string }>;
    waivers: Record<string, object>;
  };
  design.elements['server-bob'] = { ...design.elements['server-bob'], hostName: 'bob; reboot' };
  const ruleId = 'common/host-name-malformed';
  design.waivers[`${ruleId} server-bob`] = { ruleId, elementId: 'server-bob', reason: 'We call it so.' };
  const run = await quorate(['bundle', '-', '-o', folder.path('malformed')], JSON.stringify(design));
  expect(run.status).toBe(2);
  expect(run.err).toContain('bob; reboot');
  expect(run.err).not.toContain('    at ');
});

test('a write error is reported', async ({ folder, quorate }) => {
  const design = template('nas');
  const file = folder.path('file');
  writeFileSync(file, 'x');
  const isLinux = process.platform === 'linux';
  if (isLinux) {
    const full = folder.sh('quorate new san > /dev/full');
    expect(full.status).toBe(2);
    expect(full.err).toContain('disk is full');
  }
  expect(await quorate(['bundle', '-', '-o', join(file, 'below', 'a', 'file')], design)).toMatchObject({ status: 2 });
  expect(await quorate(['bundle', '-', '-o', file], design)).toMatchObject({
    status: 2,
    err: expect.stringContaining('not a folder'),
  });
});

test('a bundle without example values is written silently', async ({ folder, quorate }) => {
  const design = template('nas').replace(/"example:[^"]*"/g, '"entered"');
  expect(await quorate(['bundle', '-', '-o', folder.path('own')], design)).toEqual({ status: 0, out: '', err: '' });
  expect(readFileSync(folder.path('own/README.md'), 'utf8')).not.toMatch(/example value/i);
});
