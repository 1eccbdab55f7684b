import { spawnSync } from '../support/hostShell.ts';
import { describe, expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { change } from '../rules/designs.ts';
import { manualSwitchoverDesign } from '../variants/drbdVariants.ts';
import { blockingFindings, bundleText } from './inspect.ts';

describe.each(['dont-care', 'resource-and-stonith'])('without a cluster, with the fencing policy %s', (fencing) => {
  const design = change(manualSwitchoverDesign, { 'drbd-kolab': { fencing } })();

  test('there are no errors', () => {
    expect(blockingFindings(design)).toEqual([]);
  });

  test('DRBD calls no Pacemaker handler', () => {
    const text = bundleText(design, /\.res$/);
    expect(text).toContain('fencing dont-care;');
    expect(text).not.toContain('fence-peer');
  });

  test('the runbook starts the services and describes the switchover', () => {
    expect(bundleText(design, /runbook\/.*\.sh$/)).toContain('/etc/drbd.d/switchover-kolab.sh start');
    expect(bundleText(design, /92-manual-switchover\.md$/)).toContain('switchover-kolab.sh start --peer-is-down');
  });
});

test('the services run on the primary, and move only when an administrator promotes the other host', () => {
  const hostsAfter = (...events) =>
    engine.analyze(manualSwitchoverDesign(), events).simulation.placements.get('p_imap').startedOn;
  const failure = { type: 'fail', elementId: 'server-alice' };
  expect(hostsAfter()).toEqual(['server-alice']);
  expect(hostsAfter(failure)).toEqual([]);
  expect(hostsAfter(failure, { type: 'promote', elementId: 'drbd-kolab', serverId: 'server-bob' })).toEqual([
    'server-bob',
  ]);
  expect(analyzeResilience(engine.analyze(manualSwitchoverDesign()), 1).services[0]).toMatchObject({
    status: 'available',
    singlePointsOfFailure: expect.arrayContaining(['server-alice']),
    rtoSeconds: null,
  });
});

test('the script also starts and stops services that have no standby server', () => {
  const design = manualSwitchoverDesign();
  const ids = Object.keys(design.elements).filter((id) => design.elements[id].standbyIds);
  const fixed = change(() => design, Object.fromEntries(ids.map((id) => [id, { standbyIds: [] }])))();
  const script = bundleText(fixed, /alice\/etc\/drbd\.d\/switchover-kolab\.sh$/);
  expect(script).toMatch(/mount \/srv\/kolab[^]*systemctl start mariadb[^]*systemctl stop mariadb[^]*umount/);
});

describe('the switchover script', () => {
  const script = bundleText(manualSwitchoverDesign(), /bob\/etc\/drbd\.d\/switchover-kolab\.sh$/);

  /** Runs it with shell functions in place of the commands, and returns what it called. */
  function run(host: { cstate: string; mounted: boolean; fails?: string }, ...args: string[]) {
    const commands = `
      log() { echo "$*"; [ "$1" != "${host.fails ?? ''}" ]; }
      drbdadm() { if [ "$1" = cstate ]; then echo ${host.cstate}; else log drbdadm "$@"; fi; }
      mountpoint() { ${host.mounted}; }
      mkdir() { :; }
      mount() { log mount "$@"; }
      umount() { log umount "$@"; }
      systemctl() { log systemctl "$@"; }`;
    const { status, stdout } = spawnSync('bash', ['-c', `${commands}\n${script}`, 'script', ...args], {
      encoding: 'utf8',
    });
    return { status, calls: stdout.split('\n').filter(Boolean) };
  }

  test('promotes, mounts and starts, and stops in reverse order', () => {
    const start = run({ cstate: 'Connected', mounted: false }, 'start');
    expect(start.status).toBe(0);
    expect(start.calls[0]).toBe('drbdadm primary kolab');
    expect(start.calls[1]).toMatch(/^mount -t \w+ \/dev\/drbd0 \/srv\/kolab$/);
    expect(start.calls.slice(2).join('\n')).toMatch(/^(mount -t none -o bind .*\n){2}systemctl start dirsrv@kolab\n/);
    expect(run({ cstate: 'Connected', mounted: true }, 'stop').calls).toEqual([
      ...start.calls
        .slice(2)
        .map((call) => call.replace('start', 'stop').replace(/^mount .* /, 'umount '))
        .toReversed(),
      'umount /srv/kolab',
      'drbdadm secondary kolab',
    ]);
  });

  test('promotes a disconnected host only if the peer is declared down', () => {
    const alone = { cstate: 'WFConnection', mounted: false };
    expect(run(alone, 'start')).toEqual({ status: 1, calls: [] });
    expect(run(alone, 'start', '--peer-is-down').calls[0]).toBe('drbdadm primary kolab');
  });

  test('starts no service if the mount fails', () => {
    const { status, calls } = run({ cstate: 'Connected', mounted: false, fails: 'mount' }, 'start');
    expect(status).toBe(1);
    expect(calls.at(-1)).toMatch(/^mount /);
  });
});
