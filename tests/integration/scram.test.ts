import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { printOpenPsa } from '../../src/formats/resilience/printOpenPsa.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { tierDesign, tierModels } from '../support/tierDesigns.ts';
import { withFolder } from '../support/writeBundle.ts';
import { hasTools } from './hasTools.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';
import { generate } from '../support/generate.ts';

const designs = [
  ...[...engine.templates, ...productionExamples].map(({ id }) => [id, () => designOf(id)]),
  ['names with markup', change('nas', { 'filer-nas1': { name: '<a b="&">' }, 'service-imap': { name: ' ' } })],
  ['a pair without fencing', change('drbd-single-primary', { 'cluster-kolab': { fencing: 'off' } })],
  ['a service that is down from the start', change('nas', { 'export-kolab': { clientIds: [] } })],
];

test.skipIf(!hasTools('scram')).each(sample(designs, everyNth(10)))(
  'SCRAM gives the same static probability for %s',
  (_name, make) => {
    const report = analyzeResilience(engine.analyze(make()));
    const output = withFolder((folder) => {
      writeFileSync(join(folder, 'model.xml'), printOpenPsa(report));
      return execFileSync('scram', ['--bdd', '--probability', 'true', join(folder, 'model.xml')], {
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'pipe'],
      });
    });
    expect(report.services.length).toBeGreaterThan(0);
    report.services.forEach(({ staticUnavailability }, at) => {
      const probability = new RegExp(`<sum-of-products name="service-${at + 1}-down"[^>]* probability="([^"]+)"`).exec(
        output,
      )?.[1];
      // SCRAM prints six digits.
      expect(Number(probability) / (staticUnavailability ?? 1)).toBeCloseTo(1, 4);
    });
  },
);

/** A fault tree that is written from the model with SCRAM's own at-least gates, and not from our cut sets. */
function faultTreeOf(model, components) {
  const needed = new Set([model[0]]);
  for (const tier of needed) for (const other of tier.uses) needed.add(model[other] ?? tier);
  const event = (id) => `<basic-event name="${id}"/>`;
  const gate = (name, min, inputs) => {
    const [open, close] =
      min === 1 ? ['or', 'or'] : min === inputs.length ? ['and', 'and'] : [`atleast min="${min}"`, 'atleast'];
    return `<define-gate name="${name}">${inputs.length === 1 ? inputs[0] : `<${open}>${inputs.join('')}</${close}>`}</define-gate>`;
  };
  const tiers = [...needed].map(({ hosts, spare }, at) =>
    gate(
      `tier${at}`,
      Math.min(spare + 1, hosts.length),
      hosts.map((host) => event(`server-${host}`)),
    ),
  );
  const inputs = [
    ...tiers.map((_gate, at) => `<gate name="tier${at}"/>`),
    ...([...needed].some(({ usesDatabase }) => usesDatabase) ? [event('box-database')] : []),
  ];
  const events = components
    .filter(({ unavailability }) => unavailability > 0)
    .map(
      ({ id, unavailability }) =>
        `<define-basic-event name="${id}"><float value="${unavailability}"/></define-basic-event>`,
    );
  return `<opsa-mef><define-fault-tree name="tiers">${gate('users', 1, inputs)}${tiers.join('')}${events.join('')}</define-fault-tree></opsa-mef>`;
}

test.skipIf(!hasTools('scram'))('SCRAM gives the same probability for tiers as k-of-n gates', () => {
  for (const model of generate(tierModels, sampleRuns(20, 5), 56)) {
    // The model has no implied networks and links.
    const design = { ...tierDesign(model).design, assumptions: { networkMtbfHours: 0, linkMtbfHours: 0 } };
    const { services, components } = analyzeResilience(engine.analyze(design), 3);
    const { staticUnavailability, truncationBound } = services.find(({ role }) => role === 'users');
    const output = withFolder((folder) => {
      writeFileSync(join(folder, 'model.xml'), faultTreeOf(model, components));
      return execFileSync('scram', ['--bdd', '--probability', 'true', join(folder, 'model.xml')], { stdio: 'pipe' });
    });
    const probability = Number(/<sum-of-products name="users"[^>]* probability="([^"]+)"/.exec(String(output))?.[1]);
    expect(Math.abs(probability - staticUnavailability)).toBeLessThanOrEqual(truncationBound + probability * 1e-5);
  }
});
