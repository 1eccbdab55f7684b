import { expect, test } from 'vitest';
import { designOf } from '#tests/support/designOf.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { bundle, check, load, plan, QuorateError, render, renderDiff, simulate, summarizeDiff } from './index.ts';

const TEXT = printDesign(designOf('drbd-single-primary'));
const BROKEN = printDesign(designOf('drbd-dual-primary')).replace('"gfs2"', '"ext4"');

test('load returns a frozen design, from text or bytes', () => {
  const design = load(Buffer.from(`\ufeff${TEXT}`, 'utf16le'));
  expect(design).toEqual(load(TEXT));
  expect(() => Object.assign(design.elements['server-bob']!, { name: 'eve' })).toThrow(TypeError);
});

test('load throws the place and the cause', () => {
  expect(() => load('{"format": 1,}')).toThrow(QuorateError);
  expect(() => load('{"format": 1,}')).toThrow(/^line 1, column 13: .*trailing comma/);
  expect(() => load(undefined as never)).toThrow(/string or a Uint8Array/);
});

test('check leaves out waived findings unless asked', () => {
  const design = load(printDesign(designOf('glusterfs')));
  expect(check(design).filter(({ waived }) => waived)).toEqual([]);
  expect(check(design, { includeWaived: true }).filter(({ waived }) => waived)).toHaveLength(4);
  expect(check(load(BROKEN))[0]?.severity).toBe('error');
});

test('a changed copy is validated, and checked as it is at each call', () => {
  const copy = JSON.parse(TEXT);
  expect(check(copy)).toEqual(check(load(TEXT)));
  copy.elements['server-bob'].hostName = 'alice';
  expect(check(copy).map(({ ruleId }) => ruleId)).toContain('common/host-name-duplicate');
  delete copy.elements['server-bob'];
  expect(() => check(copy)).toThrow(/server-bob.*does not exist in the design/);
  expect(() => check(TEXT as never)).toThrow(/load\(\)/);
});

test('simulate reports what failed and what happened', () => {
  expect(simulate(load(TEXT)).failed).toEqual([]);
  const { failed, events, report } = simulate(load(TEXT), { fail: ['alice'] });
  expect(failed).toContain('server-alice');
  expect(events.map(({ message }) => message)).toContain('bob is promoted for kolab.');
  expect(report).toContain('bob is promoted for kolab.');
  expect(() => simulate(load(TEXT), { fail: ['zoe'] })).toThrow(expect.objectContaining({ code: 'invalid-option' }));
});

test('a change is summarized and drawn', async () => {
  const [first, second] = [load(TEXT), load(TEXT.replace('"protocol": "C"', '"protocol": "A"'))];
  expect(summarizeDiff(first, second)).toMatchObject({
    changes: ['DRBD resource kolab: “Protocol” changes from C to A.'],
    downtime: expect.arrayContaining([expect.stringContaining('per year')]),
  });
  expect(await renderDiff(first, second)).toContain('DRBD kolab (changed)');
  await expect(renderDiff(first, second, { width: 1 })).rejects.toMatchObject({ code: 'invalid-option' });
});

test('a server can be named by its hostname', () => {
  const design = load(TEXT.replaceAll('"hostName": "alice"', '"hostName": "node1"'));
  expect(simulate(design, { fail: ['node1'] }).failed).toContain('server-alice');
  expect(simulate(design, { isolate: ['node1'] }).fenced).toEqual(['server-alice']);
});

test('render gives DOT, and images that carry the design on request but refuses that for a part', async () => {
  const design = load(TEXT);
  expect(await render(design, { format: 'dot' })).toMatch(/^digraph /);
  expect(load(await render(design, { embed: true }))).toEqual(design);
  expect(load(await render(design, { format: 'png', scale: 1, embed: true }))).toEqual(design);
  await expect(render(design, { only: ['alice'], embed: true })).rejects.toThrow(/^embed: /);
  await expect(render(design, { theme: 'sepia' as never })).rejects.toThrow('theme: expected one of light, dark');
  await expect(render(design, { format: 'png', scale: Number.NaN })).rejects.toThrow(/^scale: /);
});

test('SVG and PNG images lack the design by default', async () => {
  const design = load(TEXT);
  expect(await render(design, { embed: true })).toContain('10.3.1.31');
  const svg = await render(design);
  expect(svg).not.toMatch(/<metadata|10\.3\.1\.31/);
  const png = await render(design, { format: 'png', scale: 1 });
  for (const image of [svg, png]) expect(() => load(image)).toThrow(/has no embedded design/);
  await expect(render(design, { embed: 'false' as never })).rejects.toThrow('embed: expected true or false');
});

test('badges: false draws a design with findings like one whose findings are all waived', async () => {
  const design = load(BROKEN);
  const waivers = Object.fromEntries(
    check(design, { includeWaived: true }).map(({ ruleId, elementId }) => [
      `${ruleId} ${elementId}`,
      { ruleId, elementId, reason: 'Accepted' },
    ]),
  );
  const waived = load(JSON.stringify({ ...design, waivers }));
  const options = { style: 'workbench', legend: true, embed: false } as const;
  const clean = await render(waived, options);
  expect(await render(design, options)).not.toBe(clean);
  expect(await render(design, { ...options, badges: false })).toBe(clean);
});

test('a PNG draws the text of every built-in script, and warns of other characters', async () => {
  const warnings: string[] = [];
  const paint = async (title: string) => {
    const options = { format: 'png', scale: 1, title: true, only: ['alice'] } as const;
    const png = await render({ ...load(TEXT), title }, { ...options, onWarning: (text) => warnings.push(text) });
    return Buffer.from(png).toString('base64');
  };
  // Letters that were missing would all be drawn as the same box.
  const images = [];
  for (const letter of 'abŁłЖЯΩΔאב') images.push(await paint(`x ${letter}`));
  expect(new Set(images).size).toBe(images.length);
  expect(warnings).toEqual([]);
  await paint('Köln & 東京');
  expect(warnings).toEqual([expect.stringContaining('東 京')]);
});

test('bundle gives the files, and is blocked by errors', async () => {
  const files = await bundle(load(TEXT));
  expect(files.find(({ path }) => path === 'design.quorate.json')?.content).toBe(TEXT);
  expect(files.filter(({ executable }) => executable).length).toBeGreaterThan(5);
  await expect(bundle(load(BROKEN))).rejects.toMatchObject({ code: 'design-has-errors' });
});

test('plan sets up a blank server in the place of a failed one', () => {
  const { steps } = plan(load(TEXT), load(TEXT), { replace: ['bob'] });
  expect(steps.map(({ title }) => title)).toContain('Synchronize kolab from alice to bob');
  expect(() => plan(load(TEXT), load(TEXT), { replace: ['eve'] })).toThrow('eve is not in both designs');
  expect(() => plan(load(TEXT), load(TEXT), { replace: 'bob' })).toThrow(
    expect.objectContaining({ code: 'invalid-option' }),
  );
});

test('plan gives the steps and their folder, and throws for a target with new errors', () => {
  const target = load(TEXT.replace('"stickiness": 200', '"stickiness": 500'));
  const { steps, files } = plan(load(TEXT), target);
  expect(steps).toMatchObject([{ impact: 'none', hosts: ['alice'] }]);
  expect(files).toContainEqual(expect.objectContaining({ path: 'apply.sh', executable: true }));
  expect(plan(target, target)).toEqual({ steps: [], caveats: [], files: [] });
  const broken = load(TEXT.replace('"resource-and-stonith"', '"dont-care"'));
  expect(() => plan(target, broken)).toThrow(expect.objectContaining({ code: 'design-has-errors' }));
});
