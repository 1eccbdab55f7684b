import type { Browser } from '@playwright/test';
import type { Design } from '../src/core/model/design.ts';
import { printDiagramDot } from '../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../src/engine/engine.ts';
import { openBaseline } from './baseline.ts';
import { EDITS, openDesign, startEditing, type Device, type TimedEdit } from './editRound.ts';
import { timedSubjects, type Subject } from './subjects.ts';
import { table } from './table.ts';
import { percentile, range, round } from './statistics.ts';

/** The rounds on one page. More would make a small design large. */
const ROUNDS = { warmUp: 2, counted: 5 };
/** The pages for a small design. */
const PAGES = 3;

/** Milliseconds for one edit. */
type Sample = Pick<TimedEdit, 'name' | 'first' | 'finished'> & { readonly baseline: number };

/** The median of a time for an edit. */
type Median = (name: TimedEdit['name'], time: 'first' | 'finished' | 'baseline') => number;

/** Times edits in turn with the baseline, and returns the section with their times. */
export async function benchEdits(browser: Browser, url: string): Promise<string[]> {
  const times: string[][] = [];
  for (const subject of timedSubjects()) {
    const byKey: Sample[] = [];
    for (let page = 0; page < (subject.isSmall ? PAGES : 1); page += 1)
      byKey.push(...(await measure(browser, url, subject, 'keyboard')));
    const byMouse = await measure(browser, url, subject, 'mouse');
    const row = timeRow(subject.design.title, mediansOf(byKey), mediansOf(byMouse));
    times.push(row);
    console.log(`  ${row.join(' | ')}`);
  }
  return [
    '## Edits',
    'Milliseconds from the key to the last frame in which a shape changes. The badges of findings, the inspector and the outline follow. The **baseline** is what an online DOT editor does: Graphviz lays out the exported DOT, and `innerHTML` shows it. The **speed** is a multiple of the baseline’s. A design is in Workbench unless its row says otherwise. Those with the name of an application have fewer than ten servers.',
    table([['design', ...EDITS, 'typed name', 'with the mouse', 'baseline', 'speed'], ...times]),
    'In a large design, a **typed name** appears in its old box first, and the layout follows after a pause of 200 ms. An undo finds its layout in a cache. After a click or a drop, boxes also glide to their places for 240 ms. The wait for the next refresh of the display, on average 8 ms at 60 Hz, is not counted.',
    `Quorate and the baseline take turns. Each key is pressed when the page is at rest, at a random moment between two refreshes. Times are medians of ${ROUNDS.counted} rounds on a new page, after ${ROUNDS.warmUp} that are not counted, and of ${PAGES} such pages for a small design. Each round edits the next server in view, and leaves its new disk in the design.`,
  ];
}

async function measure(browser: Browser, url: string, subject: Subject, device: Device): Promise<Sample[]> {
  const page = await openDesign(browser, url, subject.design);
  const baseline = await openBaseline(browser, url);
  const editRound = startEditing(page, subject.design, device);
  const samples: Sample[] = [];
  for (let count = -ROUNDS.warmUp; count < ROUNDS.counted; count += 1) {
    for await (const { design, events, ...times } of editRound()) {
      const other = design && subject.hasBaseline !== false ? await baseline.show(dotOf(design, events)) : NaN;
      if (count >= 0) samples.push({ ...times, baseline: other });
    }
  }
  await page.context().close();
  await baseline.close();
  return samples;
}

/** The DOT of the Graphviz style. */
function dotOf(design: Design, events: TimedEdit['events']): string {
  return printDiagramDot(engine.draw(engine.analyze(design, events), []));
}

function mediansOf(samples: readonly Sample[]): Median {
  return (name, time) =>
    percentile(
      samples.filter((sample) => sample.name === name).map((sample) => sample[time]),
      0.5,
    );
}

function timeRow(title: string, byKey: Median, byMouse: Median): string[] {
  return [
    title,
    ...EDITS.map((name) => round(byKey(name, 'finished'))),
    round(byKey('rename', 'first')),
    range(EDITS.map((name) => byMouse(name, 'finished'))),
    range(EDITS.map((name) => byKey(name, 'baseline'))),
    range(EDITS.map((name) => byKey(name, 'baseline') / byKey(name, 'finished'))),
  ];
}
