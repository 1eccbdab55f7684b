import { byStepOrder } from '#bundle/runbook/order.ts';
import { describe, expect, test } from 'vitest';
import { scratchHost } from '#tests/support/scratchHost.ts';
import { change, template } from '#tests/rules/designs.ts';
import { drbd84Design, drbd9Design, threeReplicaDesign, tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '#tests/support/reactorDesigns.ts';
import { joinDeployments, type Deployment, type RunbookStep } from '#bundle/runbook/deployment.ts';
import type { Phase } from '#bundle/runbook/phases.ts';
import type { Design, TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { deploy } from './index.ts';

const pair = template('drbd-single-primary');

function deployed(design: Design): Deployment {
  return joinDeployments([deploy(engine.analyze(design).view)]);
}

function stepsOf(design: Design, phase: Phase): readonly RunbookStep[] {
  return deployed(design)
    .steps.filter((step) => step.phase === phase)
    .toSorted(byStepOrder);
}

function pageOf(design: Design, page: 'split-brain' | 'teardown'): string {
  return deployed(design)
    .sections.filter((section) => section.page === page)
    .flatMap(({ lines }) => lines.map(({ text }) => text))
    .join('\n');
}

describe('the kernel module', () => {
  test.each<[TargetOs, string]>([
    ['debian-12', 'apt-cache show drbd-dkms'],
    ['ubuntu-24.04', 'apt-cache show drbd-dkms'],
    ['el-9', 'dnf -q list kmod-drbd9x'],
    ['sles-15', 'drbd-kmp-default'],
  ])('of DRBD 9 has to be known on %s before anything is changed', (targetOs, known) => {
    const [look] = stepsOf({ ...pair(), targetOs }, 'preflight');
    expect(look?.done).toContain(known);
    expect(look?.done).toContain('drbd_has_module 9');
  });

  test('of 8.4 is that of the kernel', () => {
    const [look] = stepsOf(drbd84Design(), 'preflight');
    expect(look?.done).toContain('drbd_has_module 8.4');
    expect(look?.done).not.toContain('drbd-dkms');
  });
});

test('the port of a resource is open to its other hosts in its own networks', () => {
  const { ports } = deployed(tieBreakerDesign());
  expect(ports.map(({ hostId, ports: port, from }) => [hostId, port, from])).toEqual([
    ['server-alice', '7788', ['10.1.1.32', '10.1.1.33']],
    ['server-bob', '7788', ['10.1.1.31', '10.1.1.33']],
    ['server-charlie', '7788', ['10.1.1.31', '10.1.1.32']],
  ]);
});

test('the secret is one word that DRBD accepts, and is absent without peer authentication', () => {
  const [secret] = deployed(pair()).secrets;
  expect(secret).toMatchObject({ name: 'drbd_secret', origin: { type: 'word' } });
  expect(secret?.origin.type === 'word' && secret.origin.letters).toBeLessThanOrEqual(63);
  expect(deployed(change(pair, { 'drbd-kolab': { cramHmacAlg: 'none' } })()).secrets).toEqual([]);
});

describe('metadata', () => {
  test('is created once on every disk, after confirmation', () => {
    const [step] = stepsOf(pair(), 'storage').filter(({ destroys }) => destroys);
    expect(step).toMatchObject({ hostIds: ['server-alice', 'server-bob'], destroys: { name: 'kolab' } });
    expect(step?.done).toContain('drbd_has_metadata kolab');
    expect(step?.run).toMatch(/need_empty \/dev\/vg0\/kolab\ndrbdadm create-md --force --max-peers=2 kolab/);
  });

  test('is not made on a tie-breaker, which is brought up all the same', () => {
    const steps = stepsOf(tieBreakerDesign(), 'storage');
    expect(steps.find(({ title }) => title.startsWith('Create'))?.hostIds).toEqual(['server-alice', 'server-bob']);
    expect(steps.find(({ title }) => title.startsWith('Bring'))?.hostIds).toContain('server-charlie');
  });
});

test('DRBD is started by the cluster, and by its own service where no cluster is', () => {
  const hosts = (title: string): readonly string[] | undefined =>
    stepsOf(reactorTieBreakerDesign(), 'storage').find((step) => step.title === title)?.hostIds;
  expect(hosts('Disable DRBD at boot (managed by the cluster)')).toEqual(['server-alice', 'server-bob']);
  expect(hosts('Enable DRBD at boot')).toEqual(['server-charlie']);
});

test('the initial sync starts once, on one host, after confirmation', () => {
  const shared = stepsOf(pair(), 'shared-storage');
  expect(new Set(shared.flatMap(({ hostIds }) => hostIds))).toEqual(new Set(['server-alice']));
  const forced = shared.filter(({ run }) => run.includes('--force'));
  expect(forced).toHaveLength(1);
  expect(forced[0]).toMatchObject({ destroys: { name: 'kolab' } });
  expect(forced[0]?.done).toContain('drbd_has_data kolab');
  // Not even with confirmation after a failover, when another host has newer data.
  const host = scratchHost(
    pair(),
    'alice',
    'drbdadm() { if [ "$1" = dstate ]; then echo "$disks"; else echo "$*"; fi; }',
  );
  const outputs = ['Outdated/DUnknown', 'Inconsistent/Inconsistent', 'Inconsistent/Inconsistent'].map(
    (disks) => host.run(`disks=${disks}\n${forced[0].run}`).output,
  );
  const refusal = expect.stringMatching(/has already been initialized.*\n$/);
  expect(outputs).toEqual([refusal, 'primary --force kolab\n', refusal]);
  expect(shared.at(-1)?.run).toBe('drbdadm secondary kolab');
});

test('both halves of a cross-link start on their preferred servers', () => {
  const forced = stepsOf(template('drbd-cross-link')(), 'shared-storage').filter(({ run }) => run.includes('--force'));
  expect(forced.flatMap(({ hostIds }) => hostIds).sort()).toEqual(['server-alice', 'server-bob']);
});

test('the verification requires every host to see all other disks as up to date', () => {
  const checkOn = (hostId: string): string =>
    stepsOf(tieBreakerDesign(), 'verify').find(({ hostIds }) => hostIds.includes(hostId))?.check ?? '';
  expect(checkOn('server-alice')).toMatch(/disk:UpToDate' <<<"\$status" \| wc -l\)" -eq 1/);
  expect(checkOn('server-charlie')).toMatch(/peer-disk:UpToDate' <<<"\$status" \| wc -l\)" -eq 2/);
  expect(checkOn('server-charlie')).not.toContain('(^| )disk');
  const host = scratchHost(
    drbd84Design(),
    'bob',
    'drbdadm() { if [ "$1" = cstate ]; then echo Connected; else echo "UpToDate/$peer"; fi; }',
  );
  const [{ check }] = stepsOf(drbd84Design(), 'verify');
  expect(['UpToDate', 'Outdated'].map((peer) => host.run(`peer=${peer}; ${check}`).status)).toEqual([0, 1]);
});

describe('recovery from split brain', () => {
  test('names the hosts, both ways, and takes the resource away from the victim first', () => {
    const page = pageOf(pair(), 'split-brain');
    expect(page).toContain('### Between alice and bob');
    expect(page).toContain('`bob` is usually the victim');
    for (const host of ['alice', 'bob']) {
      expect(page).toContain(`crm_resource --ban --resource p_drbd_kolab-clone --node ${host}\``);
      expect(page).toContain(`crm_resource --clear --resource p_drbd_kolab-clone --node ${host}\``);
      expect(page).toContain(`On \`${host}\`, discard the changes`);
    }
    expect(page).toMatch(
      /drbdadm disconnect kolab \|\| true\n +drbdadm secondary kolab\n +drbdadm connect --discard-my-data kolab/,
    );
  });

  test('leaves the host with the good copy of another resource in service', () => {
    const page = pageOf(drbd9Design('drbd-cross-link'), 'split-brain');
    expect(page).toContain('--ban --resource p_drbd_ldap-clone --node bob');
    expect(page).toContain('--ban --resource p_drbd_imap-clone --node alice');
    expect(page).not.toContain('standby');
  });

  test('lists the policies of the design', () => {
    const design = change(pair, { 'drbd-kolab': { afterSb1pri: 'discard-secondary' } });
    expect(pageOf(design(), 'split-brain')).toContain('`discard-secondary` with one primary');
  });

  test('of three copies goes pair by pair, by connection', () => {
    const page = pageOf(threeReplicaDesign(), 'split-brain');
    expect(page.match(/^### Between/gm)).toHaveLength(3);
    expect(page).toContain('drbdadm connect --discard-my-data r0:alice');
  });

  test('stops the promoter under drbd-reactor, and does not mention Pacemaker', () => {
    const page = pageOf(reactorTieBreakerDesign(), 'split-brain');
    expect(page).toContain('drbd-reactorctl disable --now r0');
    expect(page).not.toContain('crm_');
  });
});

test('taking a resource down keeps its data', () => {
  const page = pageOf(pair(), 'teardown');
  expect(page).toContain('drbdadm down kolab');
  expect(page).toContain("filled-kolab && sed -i -E '/DRBD kolab( volume [0-9]+)?$/d' ");
  expect(page).toContain('The data is preserved on `alice` `/dev/vg0/kolab`');
});

test('a sync in progress is distinguished from a fault, with its expected duration', () => {
  const mocks =
    'drbdadm() { echo SyncTarget; }\ndrbdsetup() { echo replication:SyncTarget; }\nsleep() { SECONDS=$((SECONDS + 600)); }';
  const outputOf = (design: Design): string =>
    scratchHost(design, 'bob', mocks).run(stepsOf(design, 'verify')[0].run).output;
  const run = outputOf(pair());
  expect(run).toMatch(
    /waiting up to[^]*synchronization or verification of kolab is still in progress[^]*initial synchronization of [\d.]+ [GT]iB takes at least \d+ (minutes|hours)/,
  );
  expect(run).toContain('drbdsetup status kolab --verbose --statistics');
  expect(outputOf(drbd84Design())).toContain('Monitor it with cat /proc/drbd');
});

test('the page explains where verification shows differences, and how to repair them', () => {
  const page = pageOf(pair(), 'split-brain');
  expect(page).toContain("drbdsetup status kolab --verbose --statistics | grep -E 'volume:|out-of-sync:'");
  expect(page).toContain('drbdadm invalidate --reset-bitmap=no kolab');
  expect(pageOf(template('drbd-dual-primary')(), 'split-brain')).toContain('Take it out of service as described above');
  expect(pageOf(drbd84Design(), 'split-brain')).toMatch(/grep -o ' oos:[^]*drbdadm disconnect/);
  const uncompared = change('drbd-single-primary', { 'drbd-kolab': { verifyAlg: 'none' } })();
  expect(pageOf(uncompared, 'split-brain')).not.toContain('drbdadm verify');
});
