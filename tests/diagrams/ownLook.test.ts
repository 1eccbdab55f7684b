import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { readLook } from '#api/readLook.ts';
import { renderDesign, renderViews } from '#api/renderDesign.ts';
import { writeDocument } from '#api/writeDocument.ts';
import { diffDesigns } from '#core/edits/diffDesigns.ts';
import { loadLook } from '#core/model/loadLook.ts';
import { BOX_ROLES, LINE_ROLES, LOOK_NAMES, ROLE_TITLES, SHAPE_TITLES, WORDS } from '#core/model/look.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { printLook } from '#core/model/printLook.ts';
import { hexOf } from '#diagram/model/docsLook.ts';
import { lookOf } from '#diagram/model/lookOf.ts';
import { paletteFor } from '#diagram/model/paletteFor.ts';
import { engine } from '#engine/engine.ts';
import { contrast } from '#formats/colors.ts';
import { measureText } from '#formats/measureText.ts';
import { loadValid } from '../support/annotatedDesign.ts';
import { describeShared } from '../support/describeShared.ts';
import { everyNth, isFull, sample } from '../support/full.ts';
import { sharedPath } from '../support/shared.ts';
import { drawingOf, templateNamed, TEMPLATES } from './drawingOf.ts';
import { exportDot, importedDot, topologyOf } from './importedDot.ts';

const PAIR = templateNamed('drbd-single-primary');
const SEED = { seed: 123, numRuns: isFull ? 2000 : 100 };

const GREEN = `digraph {
  node [fontname="Verdana-Bold,sans-serif", fontsize=10, shape=hexagon, style=filled, fillcolor="#e0f2e9", color=darkgreen];
  edge [color="#555555", penwidth=3];
  subgraph cluster_1 { label=Primary; style="filled,rounded"; fillcolor="#fffbe6"; color="#aa8800"; a [label="Data volume", shape=box3d] }
  subgraph cluster_2 { label=Secondary; style=rounded; color="#aa8800"; b [label="Data volume", shape=box3d, fillcolor=white] }
  mail; web; odd [shape=star, fillcolor=pink]
  mail -> a; web -> a; a -> b [label="Block mirroring", color="#006400"]
}`;

/** Every setting differs from both built-in looks, and the words need quoting. */
const FULL = {
  font: 'Source Sans 3',
  fontSize: 11,
  textColor: '#202050',
  colors: Object.fromEntries(
    Object.keys(ROLE_TITLES).map((role, at) => [
      role,
      { line: `#${10 + at}3a70`, ...(!(role in LINE_ROLES) && { fill: `#e9f7${80 + at}` }) },
    ]),
  ),
  shapes: { frame: 'box', disk: 'box3d', volume: 'hexagon', service: 'octagon', box: 'ellipse', other: 'box' },
  words: Object.fromEntries(
    Object.values(WORDS)
      .flat()
      .map((usual, at) => [usual, `<b>"Wort" & \\N ü${at}`]),
  ),
};

const color = fc.oneof(
  fc.constantFrom('#ffffff', '#000000', '#7f1d1d'),
  fc.integer({ min: 0, max: 0xffffff }).map((value) => `#${value.toString(16).padStart(6, '0')}`),
);
const anyColors = fc.record({
  base: fc.constantFrom(...LOOK_NAMES),
  textColor: color,
  colors: fc.record(
    Object.fromEntries(
      Object.keys(ROLE_TITLES).map((role) => [
        role,
        fc.record(role in LINE_ROLES ? { line: color } : { line: color, fill: color }, { requiredKeys: [] }),
      ]),
    ),
    { requiredKeys: [] },
  ),
});

describe.each(['light', 'dark'])('any colors in the %s theme', (theme) => {
  test('leave every text and line of the Graphviz picture visible', async () => {
    await fc.assert(
      fc.property(anyColors, (look) => {
        const { paper, ink, pens } = lookOf(look)[theme];
        for (const [role, pen] of Object.entries(pens)) {
          const ground = hexOf(pen.fill ?? paper);
          expect(contrast(hexOf(pen.ink), ground), role).toBeGreaterThanOrEqual(4.5);
          if (role in LINE_ROLES || pen.pattern)
            expect(contrast(hexOf(pen.line), ground), role).toBeGreaterThanOrEqual(1.5);
          if (!(role in BOX_ROLES)) expect(contrast(ink, ground), role).toBeGreaterThanOrEqual(4.5);
        }
      }),
      SEED,
    );
  });

  test('leave every text of Workbench readable', async () => {
    await fc.assert(
      fc.property(anyColors, (look) => {
        const { ink, softInk, standby, group, active, good, caution, bad } = paletteFor(
          { style: 'workbench', theme },
          look,
        );
        for (const tone of [group, active, good, caution, bad, { fill: standby, ink }])
          for (const text of [ink, softInk, tone.ink]) expect(contrast(text, tone.fill)).toBeGreaterThanOrEqual(4.5);
      }),
      SEED,
    );
  });
});

test.each(LOOK_NAMES)('one color for all roles hides no state in the %s look', async (base) => {
  const pen = { line: '#003a70', fill: '#003a70' };
  const colors = Object.fromEntries(
    Object.keys(ROLE_TITLES).map((role) => [role, role in LINE_ROLES ? { line: pen.line } : pen]),
  );
  const { pens } = lookOf({ base, colors }).light;
  for (const role of ['passive', 'standby', 'outdated', 'unavailable', 'failed', 'down', 'interrupted'])
    expect(pens[role].pattern ?? pens[role].width, role).toBeDefined();
  const dot = await renderDesign(PAIR, { format: 'dot', look: { base, colors }, fail: ['alice'] });
  expect(dot).toMatch(/· failed[^]*\\noffline/);
});

describe('a look file', () => {
  const look = { base: 'kolab', ...FULL };

  test('takes a word with a joiner, as in Persian', () => {
    const words = { Master: 'گره\u200cاصلی' };
    expect(loadLook(JSON.stringify({ base: 'modern', words })).value.words).toEqual(words);
  });

  test('gives the same look again, also from inside a design', () => {
    expect(loadLook(printLook(look)).value).toEqual(look);
    expect(loadValid(printDesign({ ...PAIR, look })).look).toEqual(look);
    expect(loadLook('\ufeff{\r\n"base": "Modern",\r\n"colors": {"plain": {}}}').value).toBe('modern');
  });

  test.each([
    ['"font": "x\\" onload=\\"y"', 'font: Expected the name of one font'],
    ['"font": "a;b"', 'font: Expected the name of one font'],
    ['"fontSize": 200', 'fontSize: Maximum is 24'],
    ['"textColor": "red"', 'textColor: Expected a color'],
    ['"colors": { "plain": { "fill": "url(x)" } }', 'colors.plain.fill: Expected a color'],
    ['"colors": { "line": { "fill": "#000000" } }', 'Unknown key "fill". Expected one of "line"'],
    ['"colours": {}', 'Unknown key "colours"'],
    ['"__proto__": {}', 'Unknown key "__proto__"'],
    ['"shapes": { "disk": "epsf" }', 'shapes.disk: Expected one of box, rounded'],
    ['"shapes": { "frame": "ellipse" }', 'shapes.frame: Expected one of box, rounded.'],
    ['"words": { "failed": "fine" }', 'Unknown key "failed"'],
    ['"words": { "Master": " " }', 'Expected some text'],
    ['"words": { "Master": "a\\nb" }', 'Expected one line'],
    ['"words": { "Slave": "master" }', '“Master” and “Slave” need different words'],
    ['"words": { "read-write": "standby" }', '“read-write” and “standby” need different words'],
    ['"format": "cluster-design"', 'This is no look'],
    ['font: "Arial"', 'Keys and strings need double quotes'],
  ])('with %s is refused with its line and cause', (setting, cause) => {
    const { error } = loadLook(`{\n  "base": "modern",\n  ${setting}\n}`);
    expect(error).toEqual([{ place: expect.stringMatching(/^line 3\b/), message: expect.stringContaining(cause) }]);
  });

  test('inside a design is checked in the same way', () => {
    const { error } = engine.load(printDesign({ ...PAIR, look: { base: 'modern', font: '"' } }));
    expect(error).toEqual([{ place: '/look/font', message: expect.stringContaining('Expected the name of one font') }]);
    const shape = engine.load(printDesign({ ...PAIR, look: { base: 'modern', shapes: { disk: 'star' } } }));
    expect(JSON.stringify(shape.error)).toContain('shapes/disk: Expected one of box');
  });
});

describe('the look of a graph', () => {
  test('is taken role by role, and the rest is listed', async () => {
    const { look, taken, notTaken } = await readLook(GREEN, PAIR);
    expect(look).toMatchObject({
      base: 'modern',
      font: 'Verdana',
      fontSize: 10,
      colors: {
        active: { line: '#aa8800', fill: '#fffbe6' },
        server: { line: '#aa8800' },
        plain: { line: '#006400', fill: '#e0f2e9' },
        writable: { line: '#006400', fill: '#e0f2e9' },
        passive: { line: '#006400', fill: '#ffffff' },
        line: { line: '#555555' },
        replication: { line: '#006400' },
      },
      shapes: { disk: 'box3d', service: 'hexagon', other: 'hexagon' },
      words: {
        Master: 'Primary',
        Slave: 'Secondary',
        'Data Disk': 'Data volume',
        'One-Way Replication': 'Block mirroring',
      },
    });
    expect(look.colors.failed).toBeUndefined();
    expect(taken).toContain('Font: Verdana');
    for (const lost of ['#ffc0cb', 'star', 'penwidth', '“mail”']) expect(notTaken.join('\n')).toContain(lost);
  });

  test('has no name of a server or a resource among its words', async () => {
    const named = GREEN.replace('Primary', '"Primary db1"').replace('Block mirroring', 'DRBD customer1');
    expect(Object.keys((await readLook(named, PAIR)).look.words)).toEqual(['Slave', 'Data Disk']);
  });

  test('has no colors if the graph is dark', async () => {
    const { look, notTaken } = await readLook(GREEN.replace('{', '{ bgcolor=black'), PAIR);
    expect([look.font, look.colors, look.textColor]).toEqual(['Verdana', undefined, undefined]);
    expect(notTaken.join()).toContain('the background is dark');
  });

  test('is taken from an export that was restyled by hand', async () => {
    const edited = exportDot(PAIR).replaceAll('Helvetica', 'Calibri').replace('#dcfce7', '#ddeeff');
    const look = { base: 'modern', font: 'Calibri', colors: { writable: { fill: '#ddeeff' } } };
    expect([(await readLook(edited, PAIR)).look, (await importedDot(edited)).design.look]).toEqual([look, look]);
  });

  test('stays with its import, whose boxes then need no colors of their own', async () => {
    const { design, problems } = await importedDot(
      'digraph { node [shape=box, style=filled, fillcolor=lightblue, color=navy, fontname=Arial]; a -> b -> c }',
    );
    expect(design.look).toMatchObject({ font: 'Arial', colors: { plain: { line: '#000080', fill: '#add8e6' } } });
    expect([problems, Object.values(design.elements).filter((one) => one.color)]).toEqual([[], []]);
  });

  test('does not color the boxes of an import that have no color', async () => {
    const { design } = await importedDot('digraph { c; node [style=filled, color=red]; a -> b -> c }');
    expect(design.look.colors?.plain).toBeUndefined();
    expect(Object.values(design.elements).flatMap((one) => (one.color ? one.name : []))).toEqual(['a', 'b']);
  });
});

const CASES = TEMPLATES.flatMap(([id, design]) => LOOK_NAMES.map((base) => [id, base, design]));

test.each(sample(CASES, everyNth(5)))('%s in a look of its own on %s survives its DOT', async (_id, base, template) => {
  const design = { ...template, look: { base, ...FULL } };
  const [usual, own] = [
    await importedDot(exportDot({ ...template, look: base })),
    await importedDot(exportDot(design)),
  ];
  expect([topologyOf(own.design), own.problems]).toEqual([topologyOf(usual.design), usual.problems]);
  const shapesOf = async (one) => (await drawingOf(one, [], 'docs')).items.map(({ shapes }) => shapes);
  expect(await shapesOf(own.design)).toEqual(await shapesOf({ ...usual.design, look: design.look }));
  expect(
    (await importedDot(await renderDesign(template, { format: 'dot', look: base, theme: 'dark' }))).design.look ??
      'kolab',
  ).toBe(base);
});

test.each(Object.keys(SHAPE_TITLES))('the shape %s holds text in a font that Graphviz does not know', async (shape) => {
  const shapes = { disk: shape, volume: shape, service: shape, other: shape };
  const { items } = await drawingOf(
    { ...templateNamed('glusterfs'), look: { base: 'kolab', font: 'Roboto', shapes } },
    [],
    'docs',
  );
  const texts = items.flatMap(({ frame, shapes: own }) =>
    own.flatMap((one) => (frame && one.tag === 'text' ? { ...one, frame } : [])),
  );
  expect(texts.length).toBeGreaterThan(10);
  for (const { text, fontSize, frame } of texts)
    expect(measureText(text, fontSize), text).toBeLessThan(frame.width - 12);
});

describe('a look applies', () => {
  const look = { base: 'modern', ...FULL, font: 'Verdana' };
  const design = {
    ...PAIR,
    look,
    view: { ...PAIR.view, style: 'docs' },
    views: [{ ...PAIR.view, name: 'Other', style: 'workbench' }],
  };

  test('to all views, and in Workbench only with its font and colors', async () => {
    const [graphviz, workbench] = (await renderViews(design, { legend: true })).map(({ content }) => content);
    for (const svg of [graphviz, workbench]) {
      expect(svg).toContain(`font-family="'Verdana',Helvetica,Arial,sans-serif"`);
      expect(svg).toContain(`fill="${FULL.colors.writable.fill}"`);
      expect(svg).not.toContain('<b>');
    }
    expect(graphviz).toContain('&lt;b&gt;&quot;Wort&quot; &amp; \\N ü3</text>');
    expect(graphviz).not.toMatch(/>[^<]*(Master|One-Way|read-write)[^<]*<\/text>/);
    expect(workbench).toMatch(/textLength="[\d.]+" lengthAdjust="spacingAndGlyphs">Data Disk</);
  });

  test('to draw.io and placed DOT, and a PNG says that it lacks the font', async () => {
    expect(await renderDesign(design, { format: 'drawio' })).toContain('fontFamily=Verdana;');
    expect(await renderDesign(design, { placed: true })).toContain('fontname="Verdana,Helvetica');
    const warnings = [];
    await renderDesign(design, { format: 'png', onWarning: (message) => warnings.push(message) });
    expect(warnings).toEqual([expect.stringContaining('The font Verdana is not built in')]);
  });

  test('to the document', async () => {
    const write = async (format) =>
      (await writeDocument(PAIR, { format, look, sections: ['summary', 'requirements'] }))[0].content;
    expect(await write('html')).toMatch(/body \{ font-family: 'Verdana'[^]*h2 \{[^}]*color: #113a70/);
    const styles = new TextDecoder().decode(unzipSync(await write('docx'))['word/styles.xml']);
    expect(styles).toMatch(/w:ascii="Verdana"[^]*w:color w:val="113a70"/);
  });

  test('to the words of the document, whose headings take no fill', async () => {
    const own = {
      base: 'modern',
      colors: { writable: { fill: '#ffcc00' } },
      words: { 'Data Disk': 'Payload Volume', 'copy, no access': 'replica' },
    };
    const write = async (design, chosen) =>
      (await writeDocument(design, { format: 'html', look: chosen, appendix: true }))[0].content;
    const [plain, worded] = [await write(PAIR, 'modern'), await write(PAIR, own)];
    expect(plain).toContain('Data Disk of alice');
    expect(worded).toContain('Payload Volume of alice');
    expect(worded).not.toMatch(/Data Disk|healthy secondary/);
    expect(/h2 \{[^}]*\}/.exec(worded)[0]).toBe(/h2 \{[^}]*\}/.exec(plain)[0]);
  });

  test('as a change that a comparison lists', () => {
    const [before, after] = [PAIR, { ...PAIR, look: { base: 'modern', font: 'Arial' } }].map(
      (one) => engine.analyze(one).index,
    );
    expect(diffDesigns(before, after).flatMap(({ fields }) => fields)).toEqual([
      { label: 'Look: Font', after: 'Arial' },
    ]);
  });
});

describeShared('public graphs', ['corpora/dot'], () => {
  test('give a valid look, or a message', async () => {
    const names = sample(readdirSync(sharedPath('corpora/dot')), everyNth(8));
    let looks = 0;
    for (const name of names) {
      const read = await readLook(readFileSync(sharedPath('corpora/dot', name)), PAIR).catch((error) => error);
      if (read instanceof Error) expect(read.code, name).toBe('invalid-input');
      else expect(loadLook(printLook(read.look)).value, name).toEqual(read.look);
      looks += Number(!(read instanceof Error));
    }
    expect(looks).toBeGreaterThan(0.8 * names.length);
  });
});
