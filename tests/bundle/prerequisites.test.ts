import { expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { printReadme } from '../../src/bundle/printReadme.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { Resource } from '../../src/kinds/drbd/index.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { templateDesign } from '../support/drbdVariants.ts';

/** The table rows of the prerequisites in the README of the bundle. */
function prerequisitesOf(design: Design): readonly string[] {
  const files = generator.configs(engine.analyze(design));
  const facts = {
    title: '',
    targetOs: '',
    findings: [],
    withSecrets: [],
    withFreeValues: [],
    hasSvg: false,
    designNote: undefined,
    notes: [],
    connections: [],
    examples: [],
    assumptions: [],
  };
  const [, section = ''] = printReadme({ ...facts, files }).split('## Prerequisites');
  return section.split('\n').filter((line) => line.endsWith('` |'));
}

const pairWith = (generation: string): Design =>
  patchElement(templateDesign('drbd-single-primary'), 'drbd-kolab', { generation });

test('the README lists the addresses, disks and fence devices that each host needs', () => {
  const rows = prerequisitesOf(pairWith('8.4')).join('\n').replaceAll('\\', '');
  expect(rows).toMatch(/Configure the IP addresses .* \| `alice`, `bob` \|/);
  expect(rows).toMatch(
    /Provide the empty logical volume \/dev\/vg0\/kolab with at least \d+ bytes.* \| `alice`, `bob` \|/,
  );
  expect(rows).toMatch(/Set up the fence device fence_bob at 10\.3\.1\.32.* \| `alice` \|/);
});

test('an external repository is listed only if the design needs it', () => {
  expect(prerequisitesOf(pairWith('9')).join('\n')).toMatch(/Add the package repository for DRBD 9.*LINBIT/);
  expect(prerequisitesOf(pairWith('8.4')).join('\n')).not.toContain('LINBIT');
  expect(prerequisitesOf({ ...pairWith('9'), targetOs: 'el-9' }).join('\n')).toContain('High Availability add');
});

const twoNodeTemplates = [...engine.templates, ...productionExamples]
  .map((template): [string, Design] => [template.id, engine.startFrom(template)])
  .filter(([, design]) => {
    const { index } = engine.analyze(design);
    return index.all(Resource).some(({ id }) => index.children(id).filter((node) => 'nodeId' in node).length === 2);
  });

test('ten templates have a two-node DRBD resource', () => {
  expect(twoNodeTemplates).toHaveLength(10);
});

test.each(twoNodeTemplates)('%s needs no third-party repository on its default OS', (_, design) => {
  const analysis = engine.analyze(design);
  const text = generator.configs(analysis).flatMap(({ lines }) => lines.map((line) => line.text));
  expect(text.filter((line) => line.includes('Check that DRBD 8.4 is available'))).not.toEqual([]);
  expect(text.filter((line) => /drbd-dkms|kmod-drbd|LINBIT repository|ELRepo/.test(line))).toEqual([]);
  expect(prerequisitesOf(design).filter((row) => row.includes('package repository'))).toEqual([]);
  expect(analysis.findings.filter(({ ruleId }) => ruleId.endsWith('not-on-target'))).toEqual([]);
});

test.each(engine.templates.map(({ id }) => id))('every preflight check of %s states what to prepare', (id) => {
  const rows = prerequisitesOf(templateDesign(id));
  expect(rows.length).toBeGreaterThan(5);
  expect(rows.filter((row) => row.startsWith('| Check '))).toEqual([]);
});
