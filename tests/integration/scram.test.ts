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
import { withFolder } from '../support/writeBundle.ts';
import { hasTools } from './hasTools.ts';

const designs = [
  ...[...engine.templates, ...productionExamples].map(({ id }) => [id, () => designOf(id)]),
  ['names with markup', change('nas', { 'filer-nas1': { name: '<a b="&">' }, 'service-imap': { name: ' ' } })],
  ['a service that is down from the start', change('nas', { 'export-kolab': { clientIds: [] } })],
];

test.skipIf(!hasTools('scram')).each(designs)('SCRAM gives the same static probability for %s', (_name, make) => {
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
});
