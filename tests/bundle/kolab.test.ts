import { describe, expect, test } from 'vitest';
import { bundleDesign } from '../../src/api/bundleDesign.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { kolabActions } from '../../src/kinds/common/edits/services/kolabDaemons.ts';
import { groupOf, Service } from '../../src/kinds/common/index.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { patched, planOf, without } from '../plan/planning.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';
import { scratchHost } from '../support/scratchHost.ts';
import { manualSwitchoverDesign } from '../variants/drbdVariants.ts';

const BASIC = ['drbd-single-primary', 'drbd-cross-link', 'drbd-dual-primary', 'san', 'nas', 'glusterfs'];

function actionsOf(design) {
  const { index } = engine.analyze(design);
  return index.all(Service).flatMap((service) => kolabActions(service, index));
}

const withKolab = (design) => actionsOf(design)[0].edit(design, sequentialIds());
const ruleIds = (design) => new Set(engine.analyze(design).findings.map(({ ruleId }) => ruleId));

function fileOf(design, name) {
  const { lines } = generator.configs(engine.analyze(design)).find(({ path }) => path.endsWith(name));
  return lines.map(({ text }) => text).join('\n');
}

describe('Add the Kolab daemons', () => {
  test.each(BASIC)('makes them fail over with the mail services of %s', (id) => {
    const design = withKolab(templateDesign(id));
    const { index } = engine.analyze(design);
    const imap = index.all(Service).find(({ role }) => role === 'imap');
    const roles = groupOf(imap.id, index).services.map(({ role }) => role);
    expect(roles.slice(-4)).toEqual(['kolab-saslauthd', 'guam', 'wallace', 'kolabd']);
    expect(fileOf(design, '15-files.sh')).toMatch(/bind_data \S+\/wallace \/var\/spool\/pykolab\/wallace/);
    expect(fileOf(design, '20-network-firewall.sh')).toMatch(/tcp 4190 '\*' IMAP[^]*tcp 993 '\*' GUAM/);
    expect(actionsOf(design)).toEqual([]);
  });

  test('mounts /var/lib/kolab before the first daemon that uses it', () => {
    expect(fileOf(withKolab(templateDesign('san')), 'crm-commands.txt')).toMatch(
      /^group .* p_dir_var_lib_kolab p_kolab.saslauthd /m,
    );
  });

  const examples = productionExamples.map((one) => [one.id, engine.startFrom(one)]);
  test.each([...BASIC.map((id) => [id, templateDesign(id)]), ...examples.filter(([, one]) => actionsOf(one)[0])])(
    'adds no type of finding to %s',
    (_, design) => {
      const before = ruleIds(design);
      expect([...ruleIds(withKolab(design))].filter((id) => !before.has(id))).toEqual([]);
    },
  );

  test('lists only the connections that cross the network', async () => {
    const entries = await bundleDesign(withKolab(templateDesign('drbd-cross-link')));
    const { content } = entries.find(({ path }) => path === 'README.md');
    expect(content).toContain('| Web | Guam | 192.0.2.12 | 143, 993 |');
    expect(content).toContain('| kolabd | LDAP | 192.0.2.11 |');
    expect(content).not.toMatch(/Guam \| IMAP|SMTP \| Wallace/);
  });

  test('accepts kolab-server as the unit of kolabd', () => {
    const design = withKolab(templateDesign('drbd-single-primary'));
    const kolabd = { ...Object.values(design.elements).find(({ role }) => role === 'kolabd'), unit: 'kolab-server' };
    expect(ruleIds({ ...design, elements: { ...design.elements, [kolabd.id]: kolabd } })).toEqual(ruleIds(design));
  });

  test('keeps a daemon that was added as a custom service', () => {
    const base = templateDesign('drbd-single-primary');
    const web = { ...base.elements['service-web'], role: 'custom', unit: 'kolab-server' };
    const { index } = engine.analyze(withKolab({ ...base, elements: { ...base.elements, [web.id]: web } }));
    expect(index.all(Service).map(({ role }) => role)).not.toContain('kolabd');
  });
});

describe('the preflight', () => {
  const preflight = (design, units, title, confirmed = '') => {
    const host = scratchHost(design, 'alice', `CONFIRM=${confirmed}\nsystemctl() { [[ ' ${units} ' == *" $2 "* ]]; }`);
    return host.run(host.steps('00-preflight.sh', title));
  };
  const pair = templateDesign('drbd-single-primary');

  test.each([
    ['', []],
    ['wallace kolab-server', ['wallace', 'kolab-server']],
    ['kolab-saslauthd guam wallace kolabd', ['kolab-saslauthd', 'guam', 'wallace', 'kolabd']],
  ])('names the installed daemons that the design lacks: "%s"', (units, named) => {
    expect(preflight(pair, units, /Kolab daemons/).status).toBe(named.length === 0 ? 0 : 1);
    const { status, output } = preflight(pair, units, /Kolab daemons/, 'kolab-daemons');
    expect([status, output.match(/(?<=CONFIRM=kolab-daemons: )\S+/g) ?? []]).toEqual([0, named]);
  });

  test('fails if a daemon of the design is not installed', () => {
    const design = withKolab(pair);
    const { status, output } = preflight(design, 'kolab-saslauthd guam kolabd', /(d|guam|wallace) is installed/);
    expect([status, output.match(/the unit \S+/g)]).toEqual([1, ['the unit wallace']]);
    expect(fileOf(design, '00-preflight.sh')).not.toContain('does not manage');
  });
});

describe('the address of LDAP', () => {
  test.each([
    ['drbd-cross-link', '192.0.2.11'],
    ['drbd-dual-primary', '192.0.2.21'],
  ])('is in the runbook of %s', (id, ip) => {
    expect(fileOf(templateDesign(id), 'runbook/README.md')).toContain(`with ${ip} instead of localhost`);
  });

  test('is mentioned in the procedure for a manual switchover, unless the design cannot be Kolab', () => {
    const design = manualSwitchoverDesign();
    expect(fileOf(design, '92-manual-switchover.md')).toContain('/etc/kolab/kolab.conf');
    expect(fileOf(without(design, 'service-ldap'), '92-manual-switchover.md')).not.toContain('kolab.conf');
  });

  test('is not needed where all services move together', () => {
    expect(fileOf(templateDesign('drbd-single-primary'), 'runbook/README.md')).not.toContain('localhost');
  });

  test.each([
    ['ldap_uri = ldap://localhost:389', true],
    ['ldap_uri = ldap://192.0.2.11:389\n;ldap_uri = ldap://localhost:389', false],
  ])('is compared with kolab.conf: %j', (text, stops) => {
    const host = scratchHost(templateDesign('drbd-cross-link'), 'bob', '');
    host.put('kolab.conf', `[ldap]\n${text}\n`);
    const steps = host.steps('70-clients.sh', /Kolab reaches LDAP/).replaceAll('/etc/kolab/', '');
    const { status, output } = host.run(steps);
    expect([status, output.includes('Use 192.0.2.11')]).toEqual([Number(stops), stops]);
  });
});

describe('a plan that hands the daemons over to a running cluster', () => {
  test.each(['san', 'nas'])('of %s reports their outage, and needs no manual step', (id) => {
    const { steps } = planChange({ design: templateDesign(id), isConfig: false }, withKolab(templateDesign(id))).value;
    const stops = steps.filter(({ title }) => /^Stop .* until the cluster starts it/.test(title));
    expect(stops.map(({ impact }) => impact)).toEqual(Array(4).fill('interrupts'));
    expect(steps.filter(({ impact }) => impact === 'manual').map(({ title }) => title)).toEqual([]);
  });
});

describe('a plan for services that Pacemaker does not manage', () => {
  const reactor = reactorTieBreakerDesign();
  const APPLY = 'Apply the drbd-reactor configuration of r0 by hand';

  test('lets drbd-reactor start the daemons after their data is copied', () => {
    const { steps } = planOf(reactor, withKolab(reactor));
    const at = steps.findIndex(({ title }) => title === APPLY);
    expect(steps[at]).toMatchObject({ impact: 'manual', hosts: ['alice', 'bob'] });
    expect(steps[at].explanation).toMatch(/step: kolab-saslauthd, Guam, kolabd\..* restart --with-targets r0/);
    expect(steps.slice(at).filter(({ title }) => /^(Edit|Stop|Copy|Create) /.test(title))).toEqual([]);
  });

  test('applies a start list that loses a service after its file is edited', () => {
    const target = withKolab(reactor);
    const kolabd = Object.values(target.elements).find(({ role }) => role === 'kolabd');
    const titles = planOf(target, without(target, kolabd.id)).steps.map(({ title }) => title);
    const edit = 'Edit /etc/drbd-reactor.d/r0.toml by hand';
    expect(titles.filter((title) => title === edit || title === APPLY)).toEqual([edit, APPLY]);
  });

  test('leaves drbd-reactor alone if its files stay the same', () => {
    const { steps } = planOf(reactor, patched(reactor, { 'server-alice': { note: 'Rack 4' } }));
    expect(steps.map(({ title }) => title)).not.toContain(APPLY);
  });

  test('starts the daemons with the switchover script at its end', () => {
    const { steps } = planOf(manualSwitchoverDesign(), withKolab(manualSwitchoverDesign()));
    const starts = steps.filter(({ title }) => title === 'Start the new services by hand');
    expect(starts).toEqual([steps.at(-1)]);
  });
});
