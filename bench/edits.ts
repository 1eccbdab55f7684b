import { productionExamples } from '#templates/production/index.ts';
import type { Browser } from '@playwright/test';
import type { Design } from '../src/core/model/design.ts';
import { printDiagramDot } from '../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../src/engine/engine.ts';
import { openBaseline } from './baseline.ts';
import { designOfDependencies, designOfGlusterPool, designOfPairs, designOfSanCluster } from './designs.ts';
import { timeSelection, editRound, EDITS, openDesign, type TimedEdit } from './editRound.ts';
import { openFloor } from './floor.ts';
import { table, type Report, type Target } from './report.ts';
import { percentile, round } from './statistics.ts';

const ROUNDS = 7;
/** These rounds are not counted. */
const WARM_UP = 2;

interface Subject {
  readonly design: Design;
  /** How many times as fast as the baseline an edit has to be. Without it, the baseline is not run. */
  readonly speedup?: number;
}

/** Milliseconds for one edit: in the app, on the floor page, in the baseline, and of that in Graphviz. */
interface Sample {
  readonly title: string;
  readonly name: TimedEdit['name'] | 'select';
  readonly own: number;
  readonly floor: number;
  readonly baseline: number;
  readonly graphviz: number;
}

type Field = 'own' | 'floor' | 'baseline' | 'graphviz';

export async function benchEdits(browser: Browser, url: string): Promise<Report> {
  const deployment = productionExamples.filter(({ id }) => id === 'groupware').map(engine.startFrom);
  const subjects: Subject[] = [
    { design: designOfPairs(10), speedup: 1 },
    ...deployment.map((design) => ({ design: { ...design, title: 'the `groupware` deployment' }, speedup: 1 })),
    { design: designOfPairs(100), speedup: 5 },
    { design: withNetworks(designOfPairs(100)), speedup: 5 },
    { design: designOfDependencies(100), speedup: 5 },
    { design: designOfGlusterPool(), speedup: 3 },
    { design: designOfSanCluster(), speedup: 3 },
    { design: designOfPairs(1_000) },
  ];
  const samples = await measure(browser, url, subjects);
  const median = (title: string, name: Sample['name'], field: Field = 'own'): number =>
    percentile(valuesOf(samples, title, name, field), 0.5);
  const speeds = subjects.flatMap(({ design: { title }, speedup: limit }) =>
    limit === undefined
      ? []
      : EDITS.map((edit): Target => ({
          what: `${title}: speed of an edit, against the baseline`,
          edit,
          value: median(title, edit, 'baseline') / median(title, edit),
          bound: 'at least',
          limit,
          unit: '×',
        })),
  );
  const twice = { bound: 'at most', limit: 2, unit: '×' } as const;
  return {
    title: 'From an edit to the new diagram',
    targets: [
      ...speeds,
      ...EDITS.map((edit) => ({
        what: '1,000 servers: time of an edit, against 100 servers',
        edit,
        value: median('1000 servers', edit) / median('100 servers', edit),
        ...twice,
      })),
      {
        what: '100 servers: time of a selection, against the floor of a rename',
        value: median('100 servers', 'select') / median('100 servers', 'rename', 'floor'),
        ...twice,
      },
    ],
    method: `**Edits** are timed from the key to the end of the first frame that shows them; the median of ${ROUNDS} rounds. That frame can be a draft: a typed name in its old box, or stretched lines. The exact layout follows. Servers are in DRBD pairs. The **baseline** is what an online DOT editor does: Graphviz lays out the exported DOT, and \`innerHTML\` shows it. The **floor** is the same change to the DOM on a page without the app.`,
    blocks: ['Median / longest.', printSamples(samples, subjects)],
  };
}

function withNetworks(design: Design): Design {
  const hiddenLayers = design.view.hiddenLayers.filter((layer) => layer !== 'networks');
  return { ...design, title: `${design.title} with networks`, view: { ...design.view, hiddenLayers } };
}

/** Opens all designs and the baseline, and visits each of them in every round. */
async function measure(browser: Browser, url: string, subjects: readonly Subject[]): Promise<Sample[]> {
  const baseline = await openBaseline(browser, url);
  const floor = await openFloor(browser, url);
  const sessions = [];
  for (const subject of subjects)
    sessions.push({ ...subject, addedIds: [] as string[], page: await openDesign(browser, url, subject.design) });
  const samples: Sample[] = [];
  for (let count = 0; count < WARM_UP + ROUNDS; count += 1) {
    for (const session of sessions) {
      const own = await timeSelection(session.page, session.design, count);
      if (count >= WARM_UP)
        samples.push({ title: session.design.title, name: 'select', own, floor: NaN, baseline: NaN, graphviz: NaN });
      for (const { name, time, design, events, before, after } of await editRound(
        session.page,
        session.design,
        count,
        session.addedIds,
      )) {
        const shown = session.speedup ? await baseline.show(dotOf(design, events)) : { total: NaN, layout: NaN };
        const floorTime = await floor.replay({ before, after });
        session.design = design;
        if (count < WARM_UP) continue;
        samples.push({
          title: design.title,
          name,
          own: time,
          floor: floorTime,
          baseline: shown.total,
          graphviz: shown.layout,
        });
      }
    }
  }
  for (const { page } of sessions) await page.context().close();
  await baseline.close();
  await floor.close();
  return samples;
}

function dotOf(design: Design, events: TimedEdit['events']): string {
  return printDiagramDot(engine.draw(engine.analyze(design, events), []), { style: 'workbench', theme: 'light' });
}

function valuesOf(samples: readonly Sample[], title: string, name: Sample['name'], field: Field): number[] {
  return samples.filter((sample) => sample.title === title && sample.name === name).map((sample) => sample[field]);
}

function printSamples(samples: readonly Sample[], subjects: readonly Subject[]): string {
  const rows = subjects.flatMap(({ design: { title }, speedup }) => {
    const at = (name: Sample['name'], field: Field, share: number): number =>
      percentile(valuesOf(samples, title, name, field), share);
    const row = (label: string, field: Field): string[] => [
      title,
      label,
      ...EDITS.map((name) => [0.5, 1].map((share) => round(at(name, field, share))).join(' / ')),
    ];
    return [
      row('Quorate', 'own'),
      row('floor', 'floor'),
      [title, 'above the floor', ...EDITS.map((name) => round(at(name, 'own', 0.5) - at(name, 'floor', 0.5)))],
      ...(speedup ? [row('baseline', 'baseline'), row('of that, Graphviz', 'graphviz')] : []),
    ];
  });
  return table([['design', 'measured', ...EDITS], ...rows]);
}
