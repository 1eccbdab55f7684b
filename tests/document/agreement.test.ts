import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { isIpAddress } from '../../src/core/network/isIpAddress.ts';
import { isOutage } from '../../src/core/resilience/serviceStatus.ts';
import { eventOfComponent } from '../../src/core/simulation/isolations.ts';
import { PIXELS_PER_MM } from '../../src/diagram/model/page.ts';
import { failureRows, isReported, reportedServices } from '../../src/document/failureRows.ts';
import { createExampleMarker } from '../../src/document/markExamples.ts';
import { engine } from '../../src/engine/engine.ts';
import { listExamples } from '../../src/engine/listExamples.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { statusOf } from '../../src/engine/resilience/serviceStatus.ts';
import { reportSubjectsOf } from '../../src/engine/resilience/subjects.ts';
import { textAreaOf, type Document } from '../../src/formats/document.ts';
import { figuresOf } from '../../src/formats/printers/parts.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { change } from '../rules/designs.ts';
import { TRIAL_NAMES, trialDesign } from '../support/caseDesigns.ts';
import { designOf } from '../support/designOf.ts';
import { documentOf, rowsOf, textOf } from '../support/documentOf.ts';
import { everyNth, sample } from '../support/full.ts';
import { sideBySide } from '../support/sideBySide.ts';

/** Each figure fits the page, and its smallest text has at least 6 pt. */
function expectReadable(document: Document) {
  const page = textAreaOf(document.paper);
  for (const { svg, width, height } of figuresOf(document)) {
    const scale = width / Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)![1]);
    const sizes = [...svg.matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Number(size) * scale * 0.75);
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(6);
    expect(width / PIXELS_PER_MM).toBeLessThan(page.width + 0.01);
    expect(height / PIXELS_PER_MM).toBeLessThan(page.height - 20);
  }
}

async function expectTrue(design: Design) {
  const healthy = engine.simulate(design);
  const report = analyzeResilience(healthy);
  const document = await documentOf(design, { report });
  expectReadable(document);

  const printed = figuresOf(document).flatMap(({ svg }) => svg.match(/>[^<]*<\/text>/g) ?? []);
  const text = [textOf(document), ...printed].join('\n');
  const unmarked = listExamples(engine, design).filter(
    ({ value }) =>
      isIpAddress(value) && new RegExp(`\\b${value.replaceAll('.', '\\.')}(?![\\d†]|[/:]\\d+†)`).test(text),
  );
  expect(unmarked).toEqual([]);
  expect(text).not.toMatch(/undefined|NaN|\[object|Infinity|††/);
  expect(JSON.stringify(document)).not.toMatch(/<metadata|cluster-design/);

  // Each row is checked against a simulation of its own, not against the report that it was written from.
  const facts = {
    engine,
    report,
    healthy,
    analysis: engine.analyze(design),
    examples: createExampleMarker(engine, design),
  };
  const ids = reportedServices(facts).map(({ id }) => id);
  const rows = failureRows(facts);
  for (const { components, effect } of rows) {
    for (const { id } of components) {
      const { groups } = engine.simulate(design, [eventOfComponent(id)]);
      const stops = groups.some((group) =>
        reportSubjectsOf(group.paths).some((one) => ids.includes(one.element.id) && isOutage(statusOf(one, group))),
      );
      expect(effect.startsWith('Outage'), id).toBe(stops);
    }
  }
  const simulated = new Set(
    reportedServices(facts).flatMap(({ failures }) => failures.map(({ elementId }) => elementId)),
  );
  expect(rows.flatMap(({ components }) => components)).toHaveLength(
    report.components.filter((one) => simulated.has(one.id) && isReported(one, facts)).length,
  );
}

const TEMPLATES = [...engine.templates, ...productionExamples].map(({ id }) => id);

describe('the document is readable, marks its examples and agrees with the simulation', () => {
  test.each(sample(TEMPLATES, everyNth(5)))('%s', (id) => expectTrue(designOf(id)));

  test('on US Letter', () => expectTrue({ ...designOf('web-application'), document: { paper: 'letter' } }));
});

describe('so is the document of a design that was drawn in the app', () => {
  test.each(sample(TRIAL_NAMES, (name) => name === 'recovery'))('%s', (name) => expectTrue(trialDesign(name)));
});

test('a large figure is split, like clusters share their paragraphs and rows, and every server is drawn', async () => {
  const [pair, count] = [designOf('postgresql-drbd'), 14];
  const design = sideBySide([pair, ...Array.from({ length: count - 1 }, () => pair)], false);
  const document = await documentOf({ ...design, views: [] });
  expectReadable(document);
  const parts = figuresOf(document).filter(({ caption }) => /Part \d+ of \d+\.$/.test(caption));
  expect(parts.length).toBeGreaterThan(1);
  const drawn = parts.map(({ svg }) => svg).join('');
  const servers = Object.values(design.elements).filter(({ type }) => type === 'server');
  expect(new Set(drawn.match(/id="group-server-[^"~]+"/g)).size).toBe(servers.length);
  expect(rowsOf(document, 'Single failures').length).toBeLessThan(count);
  expect(textOf(document).match(/DRBD keeps a full copy/g)).toHaveLength(1);
});

test.each([
  ['an empty design', () => engine.newDesign('Empty'), /has no servers/],
  ['a value that no file can hold', change('san', { 'lun-0': { wwid: '' } }), /Others may be missing/],
])('%s has a document', async (_, make, words) => {
  const design = make();
  const before = printDesign(design);
  expect(textOf(await documentOf(design))).toMatch(words);
  expect(printDesign(design)).toBe(before);
});
