// What apply.sh refuses, asks and prints, with the real tools of Pacemaker and DRBD.
import { describe, expect, test } from 'vitest';
import { patchElement, removeElements } from '../../../src/core/edits/edit.ts';
import { engine } from '../../../src/engine/engine.ts';
import { planChange } from '../../../src/plan/planChange.ts';
import { elementsOf } from '../../import/findingsOf.ts';
import { PLAN_LAB_TOOLS } from '../../hosts/planLab.ts';
import { withSecondResource } from '../../plan/withSecondResource.ts';
import { designOf } from '../../support/designOf.ts';
import { hasTools } from '../hasTools.ts';
import { CIB, deployedFiles, importDeployed, SECRET } from './deployedFiles.ts';
import { withRunningHosts } from './runningHosts.ts';
import { everyNth, sample } from '../../support/full.ts';

const SERVICES = ['service-ldap', 'service-database', 'service-imap', 'service-smtp'];
const pair = removeElements(engine.catalog, designOf('drbd-single-primary'), SERVICES);
const ADDRESS = 'floating-address-192-0-2-10';
const RESOURCE = '/etc/drbd.d/kolab.res';

const patched = (design, changes) =>
  Object.entries(changes).reduce((one, [id, fields]) => patchElement(one, id, fields), design);

/** Runs `use` with the hosts of the pair, and with the plan for these changes. */
function withPlan(changes, use, current = pair, files = deployedFiles(current)) {
  const plan = planChange({ design: current, isConfig: false }, patched(current, changes));
  expect(plan.error).toBeUndefined();
  return withRunningHosts(current.imported ? pair : current, files, (hosts) => {
    hosts.load(plan.value);
    return use(hosts, plan.value);
  });
}

const STICKINESS = { 'cluster-kolab': { stickiness: 500 } };

describe.concurrent.skipIf(!hasTools(...PLAN_LAB_TOOLS))('apply.sh', () => {
  test('refuses after changes by hand, and names each of them', () =>
    withPlan(STICKINESS, async (hosts) => {
      await hosts.run('alice', 'crm_resource --resource p_fs_kolab --set-parameter options --parameter-value noatime');
      await hosts.run('alice', `cibadmin --delete --xml-text '<rsc_location id="location-g_kolab-alice-100"/>'`);
      await hosts.run('bob', `sed -i 's/protocol C/protocol A/' ${RESOURCE}`);
      await hosts.run('bob', "sed -i 's/^totem {/&\\n  token: 9000/' /etc/corosync/corosync.conf");
      const before = hosts.files();
      const { code, output } = await hosts.apply(['--yes']);
      expect(code).toBe(1);
      expect(output).toContain(
        'on alice: resource p_fs_kolab parameter options is "noatime", but the plan expects none',
      );
      expect(output).toContain('constraint location-g_kolab-alice-100 score is missing, but the plan expects "100"');
      expect(output).toContain('DRBD resource kolab on bob: protocol is "A"');
      expect(output).toContain('corosync.conf of kolab on bob: totem token is "9000"');
      expect(output).toContain('no step was run');
      expect(hosts.files()).toEqual(before);
    }));

  test('tests a manual step that is said to be done, and pushes nothing after it', () =>
    withPlan({ 'drbd-kolab': { port: 7790 }, ...STICKINESS }, async (hosts, { steps }) => {
      const before = hosts.files();
      const done = steps.flatMap((_, at) => ['--done', String(at + 1)]);
      expect(await hosts.apply(done)).toMatchObject({
        code: 1,
        output: expect.stringMatching(/^The plan does not cover[^]*kolab.res on alice still has line/),
      });
      for (const host of ['alice', 'bob']) await hosts.run(host, `sed -i s/:7788/:7790/ ${RESOURCE}`);
      expect(await hosts.apply(done)).toMatchObject({
        code: 1,
        output: expect.stringContaining('but the plan expects "500"'),
      });
      expect(hosts.files()[CIB]).toBe(before[CIB]);
      await hosts.run(
        'alice',
        `bash /shared/plan/steps/run.sh paste ${steps.length} <<'END'\n${steps.at(-1).manualCommands.join('\n')}\nEND`,
      );
      expect(await hosts.apply(done)).toMatchObject({ code: 0 });
    }));

  test('refuses a cluster with a node that is offline', () =>
    withPlan(STICKINESS, async (hosts) => {
      await hosts.run('alice', 'crm_simulate -x "$CIB_file" --node-down bob --simulate --save-output "$CIB_file"');
      const before = hosts.files();
      expect(await hosts.apply(['--yes'])).toMatchObject({
        code: 1,
        output: expect.stringContaining('bob is offline'),
      });
      expect(hosts.files()).toEqual(before);
    }));

  test('shows the prediction, and asks before a step that interrupts', () =>
    withPlan({ [ADDRESS]: { ip: '192.0.2.11' } }, async (hosts) => {
      const before = hosts.files();
      const checked = await hosts.apply(['--check']);
      expect(checked).toMatchObject({ code: 0, output: expect.stringMatching(/crm_simulate: Restart +p_web/) });
      expect(hosts.files()).toEqual(before);
      for (const answer of sample(['', 'n\n'], everyNth(2))) {
        expect(await hosts.apply([], answer)).toMatchObject({
          code: 1,
          output: expect.stringContaining('This step interrupts services'),
        });
        expect(hosts.files()[CIB]).toBe(before[CIB]);
      }
      expect(await hosts.apply([], 'y\n')).toMatchObject({ code: 0 });
      expect(hosts.files()[CIB]).toContain('value="192.0.2.11"');
    }));

  test('asks despite --yes if Pacemaker would interrupt more than the plan says', () =>
    withPlan({ 'cluster-kolab': { stickiness: 0 } }, async (hosts, { steps }) => {
      expect(steps).toMatchObject([{ impact: 'none' }]);
      // After a failover, only stickiness keeps the services from their preferred node.
      await hosts.run('alice', 'crm_standby --node alice --update on && crm_resource --wait');
      await hosts.run('alice', 'crm_standby --node alice --delete && crm_resource --wait');
      const before = hosts.files();
      const { code, output } = await hosts.apply(['--yes']);
      expect(output).toMatch(/crm_simulate: Move +p_web[^]*can change this prediction[^]*more than the plan says/);
      expect(code).toBe(1);
      expect(hosts.files()).toEqual(before);
    }));

  test('explains a prediction that fails, and stops before the step if it fails again', () =>
    withPlan(STICKINESS, async (hosts) => {
      const query = 'crm_resource --resource p_missing --query-xml';
      await hosts.run('alice', `sed -i '/^step_1_preview()/a ${query}' /shared/plan/steps/run.sh`);
      const before = hosts.files();
      const { code, output } = await hosts.apply(['--yes']);
      expect(code).toBe(1);
      for (const text of ['p_missing', 'No prediction yet', 'step 1 cannot be prepared'])
        expect(output).toContain(text);
      expect(hosts.files()).toEqual(before);
    }));

  test('stops at a failed check, continues when it is run again, and then has nothing to do', () =>
    withPlan(
      { 'cluster-kolab': { token: 5000, stickiness: 500 }, 'drbd-kolab': { protocol: 'B' } },
      async (hosts, { steps }) => {
        expect(steps.map(({ title }) => /DRBD|corosync|Pacemaker/.exec(title)[0])).toEqual([
          'DRBD',
          'corosync',
          'Pacemaker',
        ]);
        await hosts.run('alice', ': >/shared/fail-crm_resource');
        const failed = await hosts.apply();
        expect(failed).toMatchObject({
          code: 1,
          output: expect.stringContaining('the check of step 3 failed on alice'),
        });
        await hosts.run('alice', 'rm /shared/fail-crm_resource');
        hosts.takeLog();
        expect(await hosts.apply()).toMatchObject({
          code: 0,
          output: expect.stringContaining('The plan has been applied'),
        });
        const after = hosts.files();
        expect(await hosts.apply()).toMatchObject({ code: 0 });
        expect(hosts.takeLog()).not.toContain('run.sh run');
        expect(hosts.files()).toEqual(after);
      },
    ));

  test('runs no later step after a failure, and can undo a step that stopped halfway', () =>
    withPlan({ 'cluster-kolab': { token: 5000, stickiness: 500 } }, async (hosts) => {
      const before = hosts.files();
      await hosts.run('alice', ': >/shared/fail-corosync-cfgtool');
      expect(await hosts.apply()).toMatchObject({ code: 1, output: expect.stringContaining('step 1 failed on bob') });
      expect(hosts.files()[CIB]).toBe(before[CIB]);
      expect(hosts.files()).not.toEqual(before);
      await hosts.run('alice', 'rm /shared/fail-corosync-cfgtool');
      expect(await hosts.apply(['--undo'], 'y\n')).toMatchObject({ code: 0 });
      expect(hosts.files()).toEqual(before);
    }));

  test('refuses to undo a file that has been edited since', () =>
    withPlan({ 'cluster-kolab': { token: 5000 } }, async (hosts) => {
      const before = hosts.files();
      expect(await hosts.apply()).toMatchObject({ code: 0 });
      await hosts.run('bob', "echo '# a later edit' >>/etc/corosync/corosync.conf");
      const edited = hosts.files();
      expect(await hosts.apply(['--undo', '--yes'])).toMatchObject({
        code: 1,
        output: expect.stringContaining('/etc/corosync/corosync.conf has changed on bob'),
      });
      expect(hosts.files()).toEqual(edited);
      expect(await hosts.apply(['--undo', '--yes', '--allow-drift'])).toMatchObject({ code: 0 });
      expect(hosts.files()).toEqual(before);
    }));

  test('neither hides the files in a new mount point nor overwrites the file of a new DRBD resource', () => {
    const plan = planChange({ design: pair, isConfig: false }, withSecondResource(pair, '/srv/more')).value;
    return withRunningHosts(pair, deployedFiles(pair), async (hosts) => {
      hosts.load(plan);
      // The hosts have no disks, so single steps are run.
      const run = (words, variables) =>
        hosts.runStep('alice', plan.steps.findIndex(({ title }) => title.includes(words)) + 1, variables);
      expect(await run('holds no files')).toMatchObject({ code: 0 });
      await hosts.run('alice', 'mkdir -p /srv/more && : >/srv/more/.old && echo "# mine" >/etc/drbd.d/more.res');
      expect(await run('holds no files')).toMatchObject({
        code: 1,
        output: expect.stringContaining('CONFIRM=/srv/more bash apply.sh'),
      });
      expect(await run('holds no files', 'CONFIRM=/srv/more')).toMatchObject({ code: 0 });

      const before = hosts.files();
      expect(await run('Install the definition')).toMatchObject({
        code: 1,
        output: expect.stringContaining('/etc/drbd.d/more.res exists already'),
      });
      expect(hosts.files()).toEqual(before);
      await hosts.run('alice', 'rm /etc/drbd.d/more.res');
      for (const words of ['Create a secret', 'Install the definition', 'Install the definition']) {
        const { code, output } = await run(words);
        expect(code, output).toBe(0);
      }
    });
  });

  test('keeps the password of an edited fence device, and prints no secret, not even one that differs', () => {
    const files = deployedFiles(pair);
    files[CIB] = files[CIB].replace(/name="password_script" value="[^"]*"/g, `name="password" value="${SECRET}"`);
    const current = importDeployed(files, pair, true);
    const [device] = elementsOf(current, 'fence-device');
    const changes = { [device.id]: { delay: 9 }, [elementsOf(current, 'drbd-resource')[0].id]: { protocol: 'B' } };
    const use = async (hosts, plan) => {
      const applied = await hosts.apply();
      expect(applied.code, applied.output).toBe(0);
      expect(hosts.takeLog()).not.toContain(SECRET);
      expect(hosts.files()[CIB].split(`name="password" value="${SECRET}"`)).toHaveLength(3);
      await hosts.run('alice', `crm_resource --resource p_web --set-parameter db_passwd --parameter-value ${SECRET}`);
      await hosts.run(
        'alice',
        `crm_resource --resource p_web --set-parameter url --parameter-value http://a:${SECRET}@b/`,
      );
      hosts.takeLog();
      const refused = await hosts.apply();
      expect(refused).toMatchObject({ code: 1, output: expect.stringContaining('db_passwd is a hidden value') });
      expect(
        [applied.output, refused.output, hosts.takeLog(), ...plan.files.map(({ content }) => content)].join(''),
      ).not.toContain(SECRET);
      expect(await hosts.run('alice', `find /var/lib/quorate/.plans -maxdepth 0 -perm 700`)).not.toBe('');
    };
    return withPlan(changes, use, current, files);
  });

  test.each(['debian-12', 'sles-15'])('treats names and values with shell syntax as text on %s', (targetOs) => {
    const text = `a'b"c $(touch /shared/ran) \`touch /shared/ran\`; touch /shared/ran & <x> %s`;
    const current = {
      ...patched(
        engine.setTargetOs(targetOs)(pair, () => ''),
        { 'cluster-kolab': { name: text } },
      ),
      title: text,
    };
    const options = [{ name: 'debug_file', value: text }];
    const changes = {
      'cluster-kolab': { extraProperties: options },
      'fence-bob': { parameters: options },
      'service-web': { metaOptions: options },
    };
    const use = async (hosts) => {
      const applied = await hosts.apply();
      expect(applied.code, applied.output).toBe(0);
      expect(applied.output).toContain(`Change the Pacemaker configuration of ${text}`);
      for (const query of [
        'crm_attribute --query --quiet --name',
        'crm_resource -r fence_bob -g',
        'crm_resource -r p_web --meta -g',
      ])
        expect(await hosts.run('alice', `${query} debug_file`)).toBe(`${text}\n`);
      expect(await hosts.apply(['--undo', '--yes'])).toMatchObject({ code: 0 });
      await hosts.run('alice', '[ ! -e /shared/ran ]');
    };
    return withPlan(changes, use, current);
  });
});
