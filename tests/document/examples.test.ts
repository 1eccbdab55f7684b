import { expect, test } from 'vitest';
import { markEntered } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import { styleFields } from '#core/model/views.ts';
import { engine } from '#engine/engine.ts';
import { listExamples } from '#engine/listExamples.ts';
import type { Document } from '#formats/document.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { documentOf, rowsOf, textOf } from '../support/documentOf.ts';

const PAIR = 'drbd-single-primary';
const GIB = 1024 ** 3;

function entered(design: Design, ...diskIds: readonly string[]): Design {
  return markEntered(
    engine.catalog,
    design,
    diskIds.map((elementId) => ({ elementId, field: 'size' })),
  );
}

/** The sizes in the first figure, in alphabetical order. */
function drawnSizes({ sections }: Document): string[] {
  const figure = sections.flatMap(({ blocks }) => blocks).find((block) => block.type === 'figure')!;
  const texts = figure.svg.match(/>[^<]*<\/(?:text|tspan)>/g)!.join();
  return texts.match(/[\d.]+ [GT]i?B†?/g)!.sort();
}

test('of two equal sizes, only the example is marked, also in a figure', async () => {
  const base = entered(change(PAIR, { 'server-alice': { memory: 20 * GIB } })(), 'disk-alice-kolab');
  const document = await documentOf({
    ...base,
    view: { ...base.view, ...styleFields('workbench'), hiddenLayers: [], shownLayers: ['sizes'] },
  });
  expect(
    rowsOf(document, 'What to buy')
      .slice(0, 2)
      .map((row) => row.slice(2).join(': ')),
  ).toEqual([
    expect.stringMatching(/^alice: 20 GiB of memory, 1 data disk of 500 GiB, 1 OS disk of 20 GiB†/),
    expect.stringMatching(/^bob: 1 data disk of 500 GiB†/),
  ]);
  expect(drawnSizes(document).filter((size) => size.startsWith('500'))).toEqual(['500 GiB', '500 GiB†']);
  expect(rowsOf(document, 'Capacity')).toEqual([['kolab/0', '1000 GiB†', '500 GiB†']]);
});

test('a finding marks the size of the example, and not the one that was entered', async () => {
  const grown = change('glusterfs', { 'disk-gluster1-vdb': { size: 1000 * GIB } })();
  expect(
    textOf(await documentOf(entered({ ...grown, document: { sections: ['risks'] } }, 'disk-gluster1-vdb'))),
  ).toContain('from 500 GiB† to 1000 GiB.');
});

test('no mark is left after all example values are confirmed, and sizes have three digits', async () => {
  const size = { size: 1.92e12 };
  const design = change(PAIR, { 'disk-alice-kolab': size, 'disk-bob-kolab': size })();
  const document = await documentOf(markEntered(engine.catalog, design, listExamples(engine, design)));
  expect(JSON.stringify(document)).not.toContain('†');
  expect(rowsOf(document, 'Capacity')).toEqual([['kolab/0', '3.49 TiB', '1.75 TiB']]);
  expect(rowsOf(document, 'What to buy')[0]![3]).toContain('1.92 TB');
});

test('the link to a remote copy limits the write rate', async () => {
  expect(
    textOf(await documentOf({ ...designOf('drbd-recovery-site'), views: [], document: { sections: ['design'] } })),
  ).toContain('The link to it (100 Mbit/s) limits the write rate of production');
});
