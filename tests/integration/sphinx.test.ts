import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { renderViews } from '../../src/api/renderDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { withViews } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import { viewsOf } from '../../src/core/model/views.ts';
import { figuresOf } from '../../src/formats/printers/parts.ts';
import { printDocument, type DocumentFile } from '../../src/formats/printers/printDocument.ts';
import { templateNamed, TEMPLATES } from '../diagrams/drawingOf.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';
import { documentWith, HOSTILE_TEXTS, textsInHtml, textsShown } from '../support/hostileDocument.ts';
import { documentOfProse, lettersIn, lettersOf, PROSE, proseSamples } from '../support/proseSamples.ts';
import { ENVIRONMENT, hasTools } from './hasTools.ts';
import { documentOf } from '../support/documentOf.ts';

/** Builds each set of files in a folder of its own, with warnings as errors, and returns the HTML of the body of its page `name`. */
function buildPages(sets: readonly (readonly DocumentFile[])[], name: string): string[] {
  const root = mkdtempSync(join(tmpdir(), 'quorate-sphinx-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(
    join(root, 'conf.py'),
    "extensions = ['sphinx.ext.graphviz']\ngraphviz_output_format = 'svg'\nsmartquotes = False\n",
  );
  writeFileSync(join(root, 'index.rst'), 'Design\n======\n\n.. toctree::\n   :glob:\n\n   */*\n');
  for (const [at, files] of sets.entries()) {
    mkdirSync(join(root, `${at}`));
    for (const { path, content } of files) writeFileSync(join(root, `${at}`, path), content);
  }
  const run = spawnSync('sphinx-build', ['-W', '--keep-going', '-n', '-q', '.', '_out'], {
    cwd: root,
    env: ENVIRONMENT,
    encoding: 'utf8',
  });
  expect({ status: run.status, warnings: run.stderr }).toEqual({ status: 0, warnings: '' });
  return sets.map((_files, at) => {
    const html = readFileSync(join(root, '_out', `${at}`, `${name}.html`), 'utf8');
    return html.slice(html.indexOf('>', html.indexOf('role="main"')) + 1, html.indexOf('<div class="sphinxsidebar"'));
  });
}

/** Builds the exported page of each design. */
async function build(designs: readonly Design[], page = 'rst'): Promise<string[]> {
  const sets: (readonly DocumentFile[])[] = [];
  for (const design of designs) sets.push(await renderViews(design, { format: 'dot', pages: [page] }));
  return buildPages(sets, page === 'rst' ? 'figures' : 'figures-svg');
}

const ENTITIES: Record<string, string> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#64;': '@', '&amp;': '&' };

/** The texts that a pattern captures. Any markup in them stays visible as «tag». */
function textsIn(html: string, pattern: RegExp): string[] {
  return [...html.matchAll(pattern)].map(([, text]) =>
    text!.replace(/<([^>]*)>/g, '«$1»').replace(/&[#\w]+;/g, (entity) => ENTITIES[entity] ?? entity),
  );
}
const captionsIn = (html: string) => textsIn(html, /<span class="caption-text">([^]*?)<\/span><a class="headerlink"/g);
const headingsIn = (html: string) => textsIn(html, /<h[12]>([^]*?)<a class="headerlink"/g);

describe.skipIf(!hasTools('sphinx-build', 'dot'))('Sphinx with its Graphviz extension', () => {
  test('shows the author’s sections with their markup, and with all their text', async () => {
    const documents = [PROSE, ...proseSamples(sampleRuns(400, 15))].map((text) => documentOfProse(text));
    const sets = await Promise.all(documents.map((one) => printDocument(one, 'rst', { stem: 'design' })));
    const pages = buildPages(sets, 'design');
    expect(pages.map(lettersIn)).toEqual(documents.map(lettersOf));
    expect(pages[0]).toMatch(
      /<strong>the small pair<\/strong>.*href="https:[^]*<ol [^>]*start="3"[^]*<ul[^]*href="mailto/,
    );
  });

  test('builds the figures of the templates without a warning', async () => {
    const designs = sample(TEMPLATES, everyNth(5)).map(([, design]) => design);
    for (const [at, html] of (await build(designs)).entries()) {
      const views = viewsOf(designs[at]!);
      expect(html.match(/<object data="[^"]*\.svg"/g)).toHaveLength(views.length);
      expect(html.match(/<p class="warning">[^<]*Diagram of /g)).toHaveLength(views.length);
      expect(captionsIn(html)).toEqual(views.flatMap(({ caption }) => caption ?? []));
    }
  }, 180_000);

  test.each(['rst', 'rst-svg'])(
    'keeps names and captions as text with --page %s',
    async (page) => {
      const texts = [
        '*a* **b** ``c`` `d`_ e_ |f| [1]_ :ref:`g`',
        '.. include:: /etc/passwd',
        '1. first',
        'A) second',
        '(i) third',
        '#. fourth',
        '- item',
        '• bullet',
        ':field: value',
        '>>> doctest',
        '====',
        '\\\\x',
        'Plain words',
        '\\ back \\',
        'http://example.com and me@example.com',
        '"><script>x</script> &amp;',
        'ends with::',
        '存储与网络的概览图',
        '🙂 Ünïcödé',
      ];
      const base = patchElement(templateNamed('drbd-single-primary'), 'server-bob', { name: '"><script>y</script>' });
      const views = texts.map((text) => ({ ...base.view, name: text, caption: text, style: 'docs' as const }));
      const lines = { ...base.view, name: 'Lines', caption: 'one\n\n.. note:: two\u2028three\u0085four' };
      const [html] = await build([withViews({ ...base, title: '---- `x' }, [...views, lines])], page);
      expect(captionsIn(html!)).toEqual([...texts, 'one .. note:: two three four']);
      expect(headingsIn(html!)).toEqual(['---- `x', ...texts, 'Lines']);
      expect(html).not.toContain('<script');
    },
    180_000,
  );
});

test.skipIf(!hasTools('sphinx-build'))('Sphinx builds a design document, and keeps its text as text', async () => {
  const documents = [...HOSTILE_TEXTS.map(([text]) => documentWith(text)), await documentOf('drbd-single-primary')];
  const options = { stem: 'Büro 存储', rasterize: async () => new Uint8Array() };
  const pages = buildPages(await Promise.all(documents.map((one) => printDocument(one, 'rst', options))), options.stem);
  for (const [at, [text, shown = text]] of HOSTILE_TEXTS.entries()) {
    expect(textsInHtml(pages[at]!)).toEqual(textsShown(shown));
  }
  expect(pages.at(-1)!.match(/<img /g)).toHaveLength(figuresOf(documents.at(-1)!).length);
});
