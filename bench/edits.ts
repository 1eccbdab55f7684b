import type { Browser } from '@playwright/test';
import type { Design } from '../src/core/model/design.ts';
import { printDiagramDot } from '../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../src/engine/engine.ts';
import { openBaseline } from './baseline.ts';
import { EDITS, openDesign, startEditing, type TimedEdit } from './editRound.ts';
import { timedSubjects, type Subject } from './subjects.ts';
import { table } from './table.ts';
import { percentile, round } from './statistics.ts';

/** The rounds on one page. More would make a small design large. */
const ROUNDS = { warmUp: 2, counted: 5 };
/** The pages for a small design. */
const PAGES = 3;
const TARGET_EDITS = ['add disk', 'delete server', 'fail server'] as const;

/** Milliseconds for one edit. */
type Sample = Pick<TimedEdit, 'name' | 'first' | 'finished'> & { readonly baseline: number };

/** The median of a time for an edit. */
type Median = (name: TimedEdit['name'], time: 'first' | 'finished' | 'baseline') => number;

/** Times edits in turn with the baseline, and returns the sections with the targets and with all times. */
export async function benchEdits(browser: Browser, url: string): Promise<string[]> {
  const [targets, times] = [[] as string[][], [] as string[][]];
  for (const subject of timedSubjects()) {
    const samples: Sample[] = [];
    for (let page = 0; page < (subject.isSmall ? PAGES : 1); page += 1)
      samples.push(...(await measure(browser, url, subject)));
    const median: Median = (name, time) =>
      percentile(
        samples.filter((sample) => sample.name === name).map((sample) => sample[time]),
        0.5,
      );
    if (subject.target) targets.push(targetRow(subject.design.title, subject.target, median));
    times.push(...timeRows(subject.design.title, median));
    console.log(`  ${times.at(-2)?.slice(2).join(' | ')} | ${subject.design.title}`);
  }
  return [
    '## Targets',
    'The speed of the finished picture after an edit in Workbench, as a multiple of the baseline’s. Below 1, the baseline is faster. The first three designs have fewer than ten servers; in the others, the servers are DRBD pairs.',
    table([['design', 'target', ...TARGET_EDITS, 'result'], ...targets]),
    '## Edits',
    'Milliseconds from the key to the end of a frame, and the speed as a multiple of the baseline’s. A 60 Hz display shows a frame at its next refresh, on average 8 ms later; that wait is in neither time. A design is in Workbench unless its row says otherwise.',
    table([['design', 'measured', ...EDITS], ...times]),
    'The **baseline** is what an online DOT editor does: Graphviz lays out the exported DOT, and `innerHTML` shows it. The **finished picture** is the last frame in which a shape changes. The badges of findings follow it, and so do the inspector and the outline.',
    'The **first frame** is the first that shows the edit. It comes earlier if the view then pans to the selection, and for a name that is typed in a large design: the name appears in its old box, and the layout follows after a pause of 200 ms. An undo finds its layout in a cache. After a click or a drop, boxes also glide to their places for 240 ms.',
    `Quorate and the baseline take turns after each edit. Each key is pressed when the page is at rest, at a random moment between two refreshes. Times are medians of ${ROUNDS.counted} rounds on new pages, after ${ROUNDS.warmUp} that are not counted. Each small design gets ${PAGES} such pairs of pages. Each round edits the next server in view, and leaves its new disk in the design.`,
  ];
}

async function measure(browser: Browser, url: string, subject: Subject): Promise<Sample[]> {
  const page = await openDesign(browser, url, subject.design);
  const baseline = await openBaseline(browser, url);
  const editRound = startEditing(page, subject.design);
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

function targetRow(title: string, target: number, median: Median): string[] {
  const speeds = TARGET_EDITS.map((name) => median(name, 'baseline') / median(name, 'finished'));
  // Rounding must not make a missed target look met.
  const figures = speeds.map((speed) => (Number(round(speed)) === target ? speed.toPrecision(4) : round(speed)));
  const result = speeds.every((speed) => speed >= target) ? 'met' : '**missed**';
  return [title, ...[target, ...figures].map((figure) => `${figure} ×`), result];
}

function timeRows(title: string, median: Median): string[][] {
  const cells = (time: 'first' | 'finished'): string[] =>
    EDITS.map((name) => {
      const speed = median(name, 'baseline') / median(name, time);
      return `${round(median(name, time))}${Number.isNaN(speed) ? '' : ` (${round(speed)} ×)`}`;
    });
  return [
    [title, 'baseline', ...EDITS.map((name) => round(median(name, 'baseline')))],
    ['', 'finished picture', ...cells('finished')],
    ['', 'first frame', ...cells('first')],
  ];
}
