import { marked } from 'marked';
import { describe, expect, test } from 'vitest';
import { checkViews, load, render, renderViews, writeDocument } from '../../src/api/index.ts';
import { restoreCut } from '../../src/clipboard/restoreCut.ts';
import { diffDesigns } from '../../src/core/edits/diffDesigns.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { patchView, withoutDeleted, withViews } from '../../src/core/edits/patchView.ts';
import type { Design, View } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { deletedNames, viewAt, viewsOf } from '../../src/core/model/views.ts';
import { engine } from '../../src/engine/engine.ts';
import { templateNamed } from './drawingOf.ts';

const base = templateNamed('drbd-single-primary');
const withOthers = (...others: Partial<View>[]): Design =>
  withViews(base, [base.view, ...others.map((own) => ({ ...base.view, ...own }))]);
const design = withOthers(
  {
    name: 'Only alice',
    style: 'docs',
    titles: 'names',
    selection: ['server-alice'],
    positions: { 'server-alice': { x: 0, y: 0 } },
  },
  { name: 'Failover', caption: 'The pair after a failure.', scenario: [{ type: 'fail', elementId: 'server-alice' }] },
);
const loaded = (one: Design) => load(printDesign(one));
async function filesOf(one: Design, options = {}): Promise<Record<string, string>> {
  return Object.fromEntries(
    (await renderViews(loaded(one), options)).map(({ path, content }) => [path, String(content)]),
  );
}

describe('the design file', () => {
  test('keeps its views, and has no trace of deleted ones', () => {
    expect(engine.load(printDesign(design))).toEqual({ ok: true, value: design });
    expect(printDesign(withViews(design, [design.view]))).toBe(printDesign(base));
  });

  test('needs only a name for a further view', async () => {
    const files = await renderViews(load(JSON.stringify({ ...base, views: [{ name: 'All' }] })));
    expect(files.map(({ path }) => path)).toEqual(['main.svg', 'all.svg']);
  });

  test.each([
    [[{ name: 'A b' }, { name: 'a/B' }], '/views/1/name'],
    [[{ name: 'main' }], '/views/0/name'],
    [[{ caption: 'x' }], '/views/0/name'],
    [[{ name: 'x', scenario: [{ type: 'burn', elementId: 'server-alice' }] }], '/views/0/scenario/0/type'],
  ])('refuses the views %j at %s', (views, place) => {
    expect(engine.load(JSON.stringify({ ...base, views }))).toMatchObject({ ok: false, error: [{ place }] });
  });

  test('events that do not suit their elements can still be drawn', async () => {
    const scenario = Object.keys(base.elements).flatMap((elementId) => [
      { type: 'isolate', elementId, fromId: elementId } as const,
      { type: 'promote', elementId, serverId: elementId } as const,
      { type: 'fail', elementId } as const,
    ]);
    expect((await filesOf(withOthers({ name: 'Odd', scenario })))['odd.svg']).toContain('Scenario: ');
  });
});

describe('edits', () => {
  test('a change to one view leaves the others as they are', () => {
    const next = patchView(design, { lines: 'straight' }, 2);
    expect(viewsOf(next).map((view, at) => view === viewAt(design, at))).toEqual([true, true, false]);
    const changes = diffDesigns(engine.analyze(design).index, engine.analyze(next).index);
    expect(changes.flatMap(({ fields }) => fields)).toEqual([
      { label: 'Line style in “Failover”', before: 'Curved', after: 'Straight' },
    ]);
  });

  test('every figure follows a rename', async () => {
    const files = await filesOf(patchElement(design, 'server-alice', { name: 'anna', hostName: 'anna' }));
    expect(Object.keys(files)).toEqual(['main.svg', 'only-alice.svg', 'failover.svg']);
    for (const svg of Object.values(files)) expect(svg).toContain('>anna<');
    expect(files['failover.svg']).toContain('Scenario: anna fails.');
  });

  test('views name a deleted element, also after the file is opened again', async () => {
    const next = engine.remove(design, ['server-alice']);
    const warnings: string[] = [];
    const files = await filesOf(next, { onWarning: (text: string) => warnings.push(text) });
    expect(warnings).toEqual([
      'view “Only alice”: alice was deleted, so the selection is incomplete.',
      'view “Only alice”: None of the selected elements is shown.',
      'view “Failover”: alice was deleted, so the scenario is incomplete.',
    ]);
    expect(files['failover.svg']).toContain('alice was deleted');
    expect(files['only-alice.svg']).not.toContain('bob');
    const cleaned = patchView(next, withoutDeleted(next, viewAt(next, 2)), 2);
    expect(viewAt(cleaned, 2)).toEqual({ ...base.view, name: 'Failover', caption: 'The pair after a failure.' });
  });

  test('pasting what was cut restores the views', () => {
    const after = engine.remove(design, ['server-alice']);
    expect(deletedNames(after, viewAt(after, 1))).toEqual(['alice']);
    expect(viewsOf(restoreCut(engine.catalog, after, { before: design, after })!)).toEqual(viewsOf(design));
  });
});

describe('export', () => {
  test('a view is drawn alike alone and with the others, and embeds the design only on request', async () => {
    const files = await filesOf(design);
    expect(await render(loaded(design), { view: 'Failover' })).toBe(files['failover.svg']);
    expect(await render(loaded(design), { view: 'only-alice' })).toBe(files['only-alice.svg']);
    expect(Object.values(files).join()).not.toContain('<metadata>');
    expect(load((await filesOf(design, { embed: true }))['failover.svg']!)).toEqual(loaded(design));
  });

  test('further views change neither the first view nor a preset', async () => {
    for (const view of [undefined, 'network']) {
      expect(await render(loaded(design), { view, style: 'docs' })).toBe(
        await render(loaded(base), { view, style: 'docs' }),
      );
    }
    await expect(render(loaded(design), { view: 'nope' })).rejects.toThrow(/"Failover", everything/);
  });

  test('checkViews names stale and missing files, and accepts CRLF and other files', async () => {
    const [main, part] = await renderViews(loaded(design));
    const files = [
      { path: 'main.svg', content: Buffer.from(String(main!.content).replaceAll('\n', '\r\n')) },
      { path: 'only-alice.svg', content: `${String(part!.content)} ` },
      { path: 'other.svg', content: '' },
    ];
    expect(await checkViews(loaded(design), files)).toEqual([
      { path: 'only-alice.svg', problem: 'stale' },
      { path: 'failover.svg', problem: 'missing' },
    ]);
  });

  test.each([
    '# a',
    '1. b',
    '- c',
    '> d',
    '---',
    'x {: onclick=y }',
    '    e',
    '<b>f</b> &amp; *g* `h` [i](j) ![k](l) \\',
    'a\n\n# b',
  ])('the name and caption %j stay text in Markdown', async (text) => {
    const page = (await filesOf(withOthers({ name: text, caption: text }), { pages: ['md'] }))['figures.md']!;
    const [heading, image, caption] = marked
      .lexer(page)
      .filter(({ type }) => type !== 'space')
      .slice(-3);
    for (const token of [heading, caption] as { tokens: { type: string; text: string }[] }[]) {
      expect(token.tokens.filter(({ type }) => type !== 'text' && type !== 'escape')).toEqual([]);
      const shown = token.tokens.map((one) => one.raw.replace(/^\\(.)$/, '$1')).join('');
      expect(shown.replace(/&#(\d+);/g, (_all, code) => String.fromCharCode(code))).toBe(
        text.replace(/\s+/g, ' ').trim(),
      );
    }
    expect(page).not.toMatch(/<b|\{/);
    expect(image).toMatchObject({ tokens: [{ type: 'image', text: expect.stringContaining('alice and bob') }] });
  });

  test('the document shows every view with its caption, and repeats no id', async () => {
    const page = String((await writeDocument(load(printDesign(design)), { format: 'html' }))[0]!.content);
    const figures = [...page.matchAll(/base64,([^"]*)"[^>]*><\/p><figcaption><p class="caption">([^<]*)/g)];
    expect(figures).toHaveLength(3);
    const [, failover] = figures.find(([, , caption]) => caption!.endsWith(': The pair after a failure.'))!;
    expect(atob(failover!)).toContain('Scenario: alice fails');
    const ids = page.match(/ id="[^"]*"/g)!;
    expect(new Set(ids).size).toBe(ids.length);
  });
});
