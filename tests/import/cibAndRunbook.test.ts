// The CIB of an imported cluster comes from its files, and the runbook from the design. This compares the two texts.
import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { describeShared } from '../support/describeShared.ts';
import { everyNth, sample } from '../support/full.ts';
import { variants } from '../variants/index.ts';
import { completed } from './completed.ts';
import { readCorpus } from './corpus.ts';
import { elementsOf } from './findingsOf.ts';
import { AS_GFS2, importedCluster, tryImport, WITH_DLM } from './runningCluster.ts';
import { withValuesEntered } from './withValuesEntered.ts';

const RULES = /^cluster\/(?:runbook-contradicts-cib|lock-manager-missing|agent-parameter-missing)$/;
const captured = (text: string, pattern: RegExp): string[] => [
  ...new Set([...text.matchAll(pattern)].map(([, word]) => word!)),
];

/** What the runbook expects of the CIB in vain. Undefined if there is no bundle with a CIB. */
function contradictionsIn(design: Design): string[] | undefined {
  const analysis = engine.analyze(design);
  const made = generator.bundle(analysis, { images: {} });
  const textOf = (pattern: RegExp): string =>
    (made.ok ? made.value.entries : []).flatMap(({ path, content }) => (pattern.test(path) ? content : [])).join('\n');
  const [cib, runbook] = [textOf(/cib\.xml$/), textOf(/^runbook\/\d/)];
  if (cib === '') return undefined;
  const primitives = cib.split('<primitive ').slice(1);
  const has = (...parts: string[]): boolean => primitives.some((one) => parts.every((part) => one.includes(part)));
  const ids = new Set(captured(cib, / id="([^"]+)"/g));
  const generated = new Set(analysis.managed.map(({ id }) => id));
  const named = [
    ...captured(runbook, /--resource ([\w.-]*\w)/g).filter((id) => id !== id.toUpperCase()),
    ...captured(runbook, /\b(p_\w+)/g).filter((id) => generated.has(id)),
  ];
  const groups = captured(runbook, /vgchange --activate n (\S+)/g);
  const modeOf = (name: string): string => (runbook.includes(`--activate sy ${name}\n`) ? 'lvmlockd' : 'system_id');
  return [
    ...named.filter((id) => !ids.has(id)).map((id) => `no resource ${id}`),
    ...(runbook.includes('pgrep -x lvmlockd') && !has('type="lvmlockd') ? ['no lvmlockd'] : []),
    ...(runbook.includes('no module dlm') && !has('type="controld') && !has('type="dlm') ? ['no DLM'] : []),
    ...groups
      .filter((name) => !has(`value="${name}"`, `value="${modeOf(name)}"`))
      .map((name) => `no activation of ${name}`),
    ...captured(cib, /name="drbd_resource" value="([^"]+)"/g)
      .filter((name) => !runbook.includes(name))
      .map((name) => `no setup of ${name}`),
  ];
}

function withClusterNames(design: Design): Design {
  const unnamed = elementsOf(design, 'cluster').filter(({ clusterName }) => clusterName === '');
  return unnamed.reduce((one, { id, order }) => patchElement(one, id, { clusterName: `cluster${order}` }), design);
}

function isReported(design: Design): boolean {
  return engine.analyze(design).findings.some(({ ruleId }) => RULES.test(ruleId));
}

const templates = variants.slice(0, engine.templates.length);

describe.each(templates.map(({ id, design }) => [id, design] as const))('%s', (_, design) => {
  test('has a runbook that agrees with its CIB, also after an import of its files', () => {
    expect(contradictionsIn(design()) ?? []).toEqual([]);
    const imported = importDeployed(deployedFiles(design()), design(), true);
    expect(contradictionsIn(completed(withValuesEntered(imported))) ?? []).toEqual([]);
    expect(isReported(imported)).toBe(false);
  });
});

describe('a shared volume group', () => {
  const sharedWith = (lines: string): Design => {
    const edits = [
      ['"/dev/drbd0"', '"/dev/vg1/db"'],
      ...AS_GFS2,
      WITH_DLM,
      ['property ', `${lines}\nproperty `],
    ] as const;
    return completed(withValuesEntered(importedCluster({ 'crm.txt': edits })));
  };

  test('with clvmd contradicts the runbook, which is an error', () => {
    const design = sharedWith('primitive lvm clvm\nclone c_lvm lvm');
    expect(contradictionsIn(design)).toEqual(['no lvmlockd', 'no activation of vg1']);
    expect(isReported(design)).toBe(true);
  });

  test('with lvmlockd agrees with it', () => {
    const design = sharedWith(`primitive lvm lvmlockd\nclone c_lvm lvm
primitive vg LVM-activate vgname=vg1 vg_access_mode=lvmlockd activation_mode=shared\nclone c_vg vg
colocation vg_on_data inf: c_vg ms_data:Master`);
    expect(contradictionsIn(design)).toEqual([]);
    expect(isReported(design)).toBe(false);
  });
});

describeShared('the corpus', ['corpora/INDEX.tsv'], () => {
  test('gives bundles whose runbook agrees with their CIB, or an error says so', () => {
    const files = readCorpus().filter(
      ({ kind, text }) => /^(?:cib|crmsh|pcs-text)$/.test(kind) && /Filesystem|LVM|drbd|controld/.test(text),
    );
    let compared = 0;
    for (const { file, text } of sample(files, everyNth(3))) {
      const result = tryImport({ input: text });
      const design = result.ok ? completed(withValuesEntered(withClusterNames(result.value.design))) : undefined;
      const found = design && contradictionsIn(design);
      if (found) compared += 1;
      if (found && !isReported(design)) expect.soft(found, file).toEqual([]);
    }
    expect(compared).toBeGreaterThan(8);
  });
});
