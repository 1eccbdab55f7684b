import { expect, test } from 'vitest';
import { emptyDesign } from '#core/model/design.ts';
import { indexDesign } from '#core/model/designIndex.ts';
import { linesOf, type ConfigFile } from './files/configFragment.ts';
import { printRunbook } from './printRunbook.ts';
import { joinDeployments, type DeploymentPart, type RunbookStep } from './runbook/deployment.ts';

const HOSTS = new Map([
  ['a', 'alice'],
  ['b', 'bob'],
  ['f', 'filer'],
]);

/** The runbook of two hosts with these parts, by path. */
function runbook(part: DeploymentPart, files: readonly ConfigFile[] = []): ReadonlyMap<string, string> {
  const fragments = printRunbook({
    title: 'A | pair',
    slug: 'a-pair',
    deployment: joinDeployments([{ hostIds: ['a', 'b'] }, part]),
    hosts: HOSTS,
    files,
    index: indexDesign(emptyDesign('A | pair', {}), new Map()),
    groups: [],
    affectedBy: () => [],
  });
  return new Map(fragments.map(({ path, lines }) => [path, lines.map(({ text }) => text).join('\n')]));
}

const STAGES = {
  preflight: 'disks',
  secrets: 'gluster-tls',
  packages: 'clock',
  files: 'hostnames',
  network: 'clock',
  storage: 'filesystem',
  'shared-storage': 'filesystem',
  cluster: 'corosync',
  fencing: 'fence-tests',
  resources: 'filesystem',
  clients: 'mounts',
  verify: 'mounts',
} as const;

function step(more: Partial<RunbookStep>): RunbookStep {
  return {
    phase: 'storage',
    stage: STAGES[more.phase ?? 'storage'],
    title: 'Make it',
    hostIds: ['a'],
    run: 'make it',
    elementIds: [],
    ...more,
  };
}

function file(path: string, text: string): ConfigFile {
  return { path, executable: false, lines: linesOf(text) };
}

test('a design without hosts of its own has no runbook', () => {
  const fragments = printRunbook({
    title: 'Empty',
    slug: 'empty',
    deployment: joinDeployments([]),
    hosts: new Map(),
    files: [],
    index: indexDesign(emptyDesign('Empty', {}), new Map()),
    groups: [],
    affectedBy: () => [],
  });
  expect(fragments).toEqual([]);
});

test('a step is skipped if it is done, asks for confirmation before it destroys data, and is always checked', () => {
  const script = runbook({
    steps: [
      step({
        done: 'is there',
        destroys: { name: 'r0', what: "alice's data" },
        run: 'make it\nshow it',
        check: 'see it',
      }),
    ],
  }).get('runbook/30-storage.sh');
  expect(script).toContain(`
if step 'Make it' alice; then
  if is there &>/dev/null; then skip; elif apply; then
    confirm r0 'alice'\\''s data'
    make it
    show it
  fi
  is_dry_run || see it || fail_step
fi

end_phase`);
});

test('steps run in the order of their stages and ranks', () => {
  const script = runbook({
    steps: [
      step({ stage: 'mounts', rank: 2, title: 'Third' }),
      step({ stage: 'mounts', rank: 1, title: 'Second' }),
      step({ stage: 'drbd-unit', title: 'First' }),
    ],
  }).get('runbook/30-storage.sh');
  expect([...(script ?? '').matchAll(/if step (\w+)/g)].map(([, title]) => title)).toEqual([
    'First',
    'Second',
    'Third',
  ]);
});

test('on each host a script waits for the nearest one before it in which that host has a part', () => {
  const scripts = runbook({
    steps: [
      step({ phase: 'preflight', hostIds: ['a', 'b'] }),
      step({ phase: 'storage', hostIds: ['a'] }),
      step({ phase: 'cluster', hostIds: ['a', 'b'] }),
      step({ phase: 'verify', hostIds: ['a'] }),
    ],
  });
  const orderOf = (file: string): readonly string[] => scripts.get(file)?.match(/^(start_phase|after) .*$/gm) ?? [];
  expect(orderOf('runbook/00-preflight.sh')).toEqual(['start_phase a-pair 00-preflight.sh alice bob']);
  expect(orderOf('runbook/40-cluster.sh')).toEqual([
    'start_phase a-pair 40-cluster.sh alice bob',
    'after 00-preflight.sh bob',
    'after 30-storage.sh alice',
  ]);
  expect(orderOf('runbook/80-verify.sh')).toEqual([
    'start_phase a-pair 80-verify.sh alice',
    'after 40-cluster.sh alice',
  ]);
});

test('the teardown page begins with saving the data, and ends with removing the state of the hosts', () => {
  const section = { page: 'teardown' as const, topic: 'firewall' as const, lines: linesOf('## The volumes') };
  const data = { page: 'teardown', topic: 'data', lines: linesOf('## Service data') };
  const page = runbook({ steps: [step({})], sections: [section, data] }).get('runbook/99-teardown.md') ?? '';
  expect(page.match(/^## .*$/gm)).toEqual(['## Service data', '## The volumes', '## Deployment state']);
  expect(page).toContain('On `alice`, `bob`:');
  expect(page).toContain('1. Remove the state directory: `rm -r /var/lib/quorate/a-pair`');
});

test('packages are installed once for all hosts that need the same', () => {
  const script = runbook({
    packages: [
      { hostIds: ['a', 'b'], packages: ['pcs', 'corosync'], elementIds: [] },
      { hostIds: ['b', 'a'], packages: ['corosync'], elementIds: [] },
    ],
  }).get('runbook/10-packages.sh');
  expect(script?.match(/^.*_packages .*$/gm)).toEqual([
    "if step 'Install packages' alice bob; then apply ensure_packages corosync pcs; fi",
  ]);
});

test('the availability of every package is checked before any change, with its repository', () => {
  const need = { hostIds: ['a'], elementIds: [] };
  const script = runbook({
    steps: [
      step({ phase: 'preflight', stage: 'target-os', title: 'First' }),
      step({ phase: 'preflight', title: 'Last' }),
    ],
    packages: [
      { ...need, packages: ['xfsprogs', 'chrony'] },
      { ...need, packages: ['drbd-reactor'], source: { hint: 'Ask LINBIT', comes: 'has it' } },
    ],
  }).get('runbook/00-preflight.sh');
  expect(script?.match(/step ('.*?'|\w+)|need_packages [^;\n]*/g)).toEqual([
    'step First',
    "step 'Check that the required packages are available'",
    "need_packages '' '' chrony xfsprogs",
    "step 'Check that the required packages are available'",
    "need_packages 'Ask LINBIT' 'has it' drbd-reactor",
    'step Last',
  ]);
});

test.each(['preflight', 'verify'] as const)('%s goes on after a fault, and counts it', (phase) => {
  const scripts = runbook({ steps: [step({ phase, run: 'look at it', check: 'see it' })] });
  expect([...scripts].find(([path]) => /\d\d-.*\.sh$/.test(path))?.[1]).toContain(`
if step 'Make it' alice && check; then (
  set -e
  look at it
  see it || fail_step
); noted $?; fi`);
});

test('shared files get the lines of the bundle added, and files with secrets are readable only by root', () => {
  const script = runbook({}, [
    file('hosts/alice/etc/fstab', '/dev/sdb /srv xfs defaults 0 0'),
    file('hosts/alice/etc/drbd.conf', 'shared-secret "CHANGE_ME_drbd";'),
    file('hosts/alice/etc/multipath.conf', 'defaults { }'),
    file('hosts/alice/addresses', '192.0.2.1'),
  ]).get('runbook/15-files.sh');
  expect(script?.match(/^ {2}put_.*$/gm)).toEqual([
    '  put_lines /etc/fstab',
    '  put_file /etc/drbd.conf 600',
    '  put_file /etc/multipath.conf 644',
  ]);
});

test.each([
  ['CHANGE_ME_word', '700'],
  ['no word', '755'],
])('a script of a host with %s gets the mode %s', (text, mode) => {
  const script = runbook({}, [{ ...file('hosts/alice/etc/ask', text), executable: true }]).get('runbook/15-files.sh');
  expect(script).toContain(`  put_file /etc/ask ${mode}\n`);
});

test('all generated secrets are created before any is requested', () => {
  const script = runbook(
    {
      secrets: [
        { name: 'drbd', title: 'DRBD', hostIds: ['a', 'b'], origin: { type: 'word', letters: 20 }, elementIds: [] },
        {
          name: 'key',
          title: 'Key',
          hostIds: ['b'],
          origin: { type: 'command', command: 'keygen' },
          elementIds: [],
        },
      ],
    },
    [file('cluster/cib.xml', '<x p="CHANGE_ME_ipmi"/>')],
  ).get('runbook/05-secrets.sh');
  expect(script?.match(/^if step .*/gm)).toEqual([
    'if step DRBD alice; then apply make_word drbd 20; fi',
    'if step Key bob; then apply make_file key keygen; fi',
    'if step DRBD bob; then apply need_copy drbd alice; fi',
    'if step ipmi alice bob; then apply need_secret ipmi; fi',
  ]);
});

test('the page on secrets has a command for each manual step', () => {
  const page = runbook(
    {
      secrets: [
        {
          name: 'chap',
          title: 'CHAP',
          hostIds: ['b', 'a'],
          origin: { type: 'word', letters: 16 },
          otherSide: 'Set it on the array.',
          elementIds: [],
        },
      ],
    },
    [file('cluster/cib.xml', '<x p="CHANGE_ME_ipmi"/>')],
  ).get('secrets/README.md');
  expect(page?.match(/^## .*$/gm)).toEqual([
    '## 1. Generate secrets',
    '## 2. Enter secrets',
    '## 3. Copy secrets to the other hosts',
    '## 4. Configure secrets on external devices',
  ]);
  expect(page).toContain(
    "(umask 077; IFS= read -rsp 'ipmi: ' word; printf '%s\\n' \"$word\" >/etc/quorate/secrets/ipmi)",
  );
  expect(page).toContain(`As root on \`bob\`:

\`\`\`bash
cd /etc/quorate/secrets
for host in alice; do`);
  expect(page).toContain('- Set it on the array. To display the secret, run `cat /etc/quorate/secrets/chap` on `bob`.');
});

test('a placeholder on a host outside the deployment is not a secret of the runbook', () => {
  const files = [file('hosts/filer/etc/exports', 'CHANGE_ME_x')];
  expect(runbook({ steps: [step({})] }, files).has('runbook/05-secrets.sh')).toBe(false);
});

test('each port is opened once, for the hosts that need it', () => {
  const port = { hostId: 'b', protocol: 'tcp', ports: '7788', why: 'DRBD r0', elementIds: [] } as const;
  const script = runbook({
    ports: [
      { ...port, from: ['10.0.0.1'] },
      { ...port, from: ['10.0.0.1', '10.0.0.2'] },
    ],
  });
  expect(script.get('runbook/20-network-firewall.sh')?.match(/^ {2}open_port .*$/gm)).toEqual([
    "  open_port tcp 7788 10.0.0.1 'DRBD r0'",
    "  open_port tcp 7788 10.0.0.2 'DRBD r0'",
  ]);
});

test('ports of an earlier design are closed even if this one needs none, at the end of the verification', () => {
  const port = { hostId: 'b', protocol: 'tcp', ports: '7788', from: [], why: 'DRBD r0', elementIds: [] } as const;
  const pages = runbook({ ports: [port] });
  const blocks = pages.get('runbook/20-network-firewall.sh')?.match(/^if step .*\n(?: {2}.*\n)*fi$/gm) ?? [];
  expect(blocks).toEqual([
    "if step 'Open ports' alice && apply; then\n  detect_firewall\n  close_ports\nfi",
    "if step 'Open ports' bob && apply; then\n  detect_firewall\n  restrict_ports 7788/tcp\n  close_ports\nfi",
  ]);
  expect(pages.get('runbook/99-teardown.md')).toMatch(/## Firewall rules[^]*done <\/var\/lib\/quorate\/[a-z-]+\/ports/);
  expect(pages.get('runbook/80-verify.sh')).toMatch(
    /bob; then check need_filter[^]*alice; then check close_left_ports/,
  );
  const without = runbook({ steps: [step({})] });
  expect(without.has('runbook/20-network-firewall.sh')).toBe(false);
  expect(without.get('runbook/99-teardown.md')).not.toContain('Firewall rules');
});

test('the README lists the scripts, the hosts and the steps that need confirmation', () => {
  const page = runbook({ steps: [step({ destroys: { name: 'r0', what: 'r0 | all' } })] }).get('runbook/README.md');
  expect(page).toContain('# Runbook for A \\| pair');
  expect(page).toContain('| `30-storage.sh` | Prepare storage on each host | `alice` |');
  expect(page).toContain('| `30-storage.sh` | `alice` | `r0` | r0 \\| all |');
});

test('the first host that needs a secret generates it, whatever its position among all hosts', () => {
  const files = runbook({
    secrets: [
      {
        name: 'key',
        title: 'A key',
        hostIds: ['b', 'a'],
        origin: { type: 'command', command: 'make_key' },
        elementIds: [],
      },
    ],
  });
  const script = files.get('runbook/05-secrets.sh') ?? '';
  expect(script).toMatch(/ bob; then apply make_file key/);
  expect(script).toMatch(/ alice; then apply need_copy key bob/);
  expect(files.get('secrets/README.md')).toContain('Generated on `bob`');
  expect(files.get('ansible/group_vars/all.yml')).toContain('maker: "bob"');
});

test('the library runs programs in a fixed locale, and distinguishes a missing file from an empty one', () => {
  const library = runbook({ steps: [step({})] }).get('runbook/lib.sh');
  expect(library).toContain('export LC_ALL=C');
  expect(library).toContain('[ -r "$1" ] || fail "$1 cannot be read');
});

test('the playbook never runs a script that powers off servers, and waits until it was run manually', () => {
  const files = runbook({ steps: [step({ phase: 'cluster' }), step({ phase: 'fencing', hostIds: ['b'] })] });
  const playbook = files.get('ansible/site.yml') ?? '';
  expect(playbook.match(/cmd: .*\.sh/g)).toEqual([
    'cmd: "bash {{ quorate_folder }}/runbook/40-cluster.sh',
    'cmd: sha256sum --status --check {{ quorate_state_folder }}/50-fencing-test.sh',
  ]);
  expect(files.get('ansible/group_vars/all.yml')).toContain('quorate_watched:\n  - "bob"');
});
