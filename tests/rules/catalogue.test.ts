import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { completeRulePage, PAGE_HEADINGS, parseRulePage, type PageSection } from '../../src/formats/rulePage.ts';
import { engine } from '../../src/engine/engine.ts';
import { loadRuleText } from '../../src/engine/rulePages.ts';
import { kinds } from '../../src/kinds/index.ts';
import { rulesByKind } from '../../src/kinds/rules.ts';

const KINDS = join(import.meta.dirname, '../../src/kinds');

const catalog = kinds.map(({ id }) => ({ id, rules: rulesByKind[id] ?? [] }));

test('there are rules in all kinds', () => {
  expect(catalog.map(({ rules }) => rules.length > 0)).toEqual(kinds.map(() => true));
  expect(catalog.flatMap(({ rules }) => rules).length).toBeGreaterThanOrEqual(220);
});

describe.each(catalog)('kind $id', ({ id, rules }) => {
  const folder = join(KINDS, id, 'rules');
  const folders = readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? entry.name : [],
  );

  test('lists exactly the rules that have a folder, sorted by id', () => {
    expect(
      rules.map((rule) => rule.id),
      `the ids of the rules in src/kinds/${id}/rules`,
    ).toEqual(folders.map((name) => `${id}/${name}`).sort());
  });
});

describe.each(catalog.flatMap(({ rules }) => rules).map((rule) => ({ id: rule.id, rule })))('$id', ({ id, rule }) => {
  const [kindId = '', name = ''] = id.split('/');
  const folder = join(KINDS, kindId, 'rules', name);
  const readme = completeRulePage(readFileSync(join(folder, 'README.md'), 'utf8'), rule.remedy, rule.sources);

  test('is worded as the others', () => {
    expect(id).toMatch(/^[a-z]+\/[a-z0-9]+(-[a-z0-9]+)*$/);
    expect(rule.title).toMatch(/^[A-Za-z].*[^.!]$/);
    expect(rule.remedy).toMatch(/^[A-Z][^!]*\.$/);
    expect(rule.sources.length).toBeGreaterThan(0);
    for (const { title, url } of rule.sources) {
      expect(title).not.toBe('');
      if (url !== undefined) expect(url).toMatch(/^https:\/\/\S+$/);
    }
  });

  test('has examples and a page with the six headings', () => {
    expect(existsSync(join(folder, 'rule.test.ts'))).toBe(true);
    expect(readme.split('\n')[0]).toBe(`# ${id}`);
    const { ruleId, sections } = parseRulePage(readme);
    expect(ruleId).toBe(id);
    expect(sections.map(({ heading }) => heading)).toEqual(PAGE_HEADINGS);
    for (const { heading, blocks } of sections)
      expect({ heading, parts: blocks.length > 0 }).toEqual({ heading, parts: true });
    expect(wordsOn(sections)).not.toMatch(/\*\*|^[|>#]|!\[|<[a-z]/m);
  });
});

/** The prose of a page. Markdown that the parser does not support would be displayed literally. */
function wordsOn(sections: readonly PageSection[]): string {
  const texts = sections
    .flatMap(({ blocks }) => blocks)
    .flatMap((block) => (block.kind === 'code' ? [] : block.kind === 'list' ? block.items : [block.text]));
  return texts.map((text) => text.map((part) => (part.kind === 'code' ? '' : part.text)).join('')).join('\n');
}

test('a page ends with the remedy and the sources of its rule', async () => {
  const sources = [{ title: 'nfs(5)' }, { title: 'RFC 8881', url: 'https://example.org/rfc' }];
  expect(await loadRuleText({ ruleId: 'nas/soft-mount', remedy: 'Mount it hard.', sources })).toMatch(
    /hard\.\n\n## Remedy\n\nMount it hard\.\n\n## References\n\n- nfs\(5\)\n- \[RFC 8881\]\(https:\/\/example\.org\/rfc\)\n$/,
  );
});

test('the field that a rule leads to exists in each element type that it checks', () => {
  const missing = engine.rules.flatMap(({ id, field, appliesTo }) =>
    field === undefined || (appliesTo !== 'all' && appliesTo.every(({ fields }) => field in fields)) ? [] : id,
  );
  expect(missing).toEqual([]);
});
