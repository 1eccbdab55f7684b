import type { Browser } from '@playwright/test';
import { patchView } from '../src/core/edits/patchView.ts';
import { printDiagramDot } from '../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../src/engine/engine.ts';
import { openBaseline } from './baseline.ts';
import { designOfDependencies, designOfPairs } from './designs.ts';
import { editRound, EDITS, openDesign, type TimedEdit } from './editRound.ts';
import { table, type Report, type Target } from './report.ts';
import { percentile, round } from './statistics.ts';

const ROUNDS = 7;
/** These rounds are not counted. */
const WARM_UP = 2;

/** Times edits in the Graphviz picture, in turn with the baseline on the same DOT. */
export async function benchGraphviz(browser: Browser, url: string): Promise<Report> {
  const baseline = await openBaseline(browser, url);
  const targets: Target[] = [];
  const rows: string[][] = [];
  for (const start of [designOfPairs(100), designOfDependencies(100)]) {
    let design = patchView(start, { graphviz: true });
    const page = await openDesign(browser, url, design);
    const addedIds: string[] = [];
    const samples: { readonly name: TimedEdit['name']; readonly own: number; readonly other: number }[] = [];
    for (let count = 0; count < WARM_UP + ROUNDS; count += 1) {
      for (const edit of await editRound(page, design, count, addedIds)) {
        const diagram = engine.draw(engine.analyze(edit.design, edit.events), []);
        const { total } = await baseline.show(printDiagramDot(diagram, { style: 'docs', theme: 'light' }));
        if (count >= WARM_UP) samples.push({ name: edit.name, own: edit.time, other: total });
        design = edit.design;
      }
    }
    await page.context().close();
    for (const edit of EDITS) {
      const own = samples.filter(({ name }) => name === edit);
      const [time, other] = [
        percentile(
          own.map((one) => one.own),
          0.5,
        ),
        percentile(
          own.map((one) => one.other),
          0.5,
        ),
      ];
      rows.push([design.title, edit, round(time), round(other)]);
      const what = `${design.title}, in Graphviz: time of ${edit === 'rename' ? 'a typed letter' : 'the finished picture'}, against the baseline`;
      const bound = { bound: 'at most', unit: '×', value: time / other } as const;
      targets.push(edit === 'rename' ? { what, ...bound, limit: 1 } : { what, edit, ...bound, limit: 2 });
    }
  }
  await baseline.close();
  return {
    title: 'The Graphviz picture',
    targets,
    method:
      '**The Graphviz picture** has no drafts, except while typing: a name is repainted in its old box, and Graphviz runs at the next pause. Its baseline draws the same DOT, that of the docs style. An undo can reuse the picture from before the edit.',
    blocks: [table([['design', 'edit', 'Quorate', 'baseline'], ...rows])],
  };
}
