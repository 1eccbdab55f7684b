import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { withViews } from '../src/core/edits/patchView.ts';
import type { Design, View } from '../src/core/model/design.ts';
import { printDesign } from '../src/core/model/printDesign.ts';
import { layersHiddenIn, PRESET_NAMES } from '../src/diagram/model/layerPresets.ts';
import { engine } from '../src/engine/engine.ts';
import { groupware } from '../src/templates/production/groupware.ts';
import { measure } from './commands.ts';
import { designOfPairs } from './designs.ts';
import { editRound, EDITS, openDesign } from './editRound.ts';
import { table, type Report, type Target } from './report.ts';
import { percentile, round } from './statistics.ts';

const RUNS = 7;
const [WARM_UP, ROUNDS] = [2, 20];
/** Two pages with the same design differ by about this factor. */
const NOISE = 1.15;

/** The cost of ten views: for the command that draws them all, and for an edit while nine are not shown. */
export async function benchViews(browser: Browser, url: string, program: string): Promise<Report> {
  const [one = NaN, ten = NaN] = timeRender(program);
  const edits = await timeEdits(browser, url);
  const targets = edits.map(({ name, medians: [single = NaN, several = NaN] }): Target => ({
    what: 'an edit with nine more views, time relative to none',
    edit: name,
    value: several / single,
    bound: 'at most',
    limit: NOISE,
    unit: '×',
  }));
  return {
    title: 'Views',
    targets: [
      {
        what: 'ten views of `groupware`, time relative to one',
        value: ten / one,
        bound: 'at most',
        limit: 3,
        unit: '×',
      },
      ...targets,
    ],
    blocks: [
      [
        'The further views are six presets, the `docs` style, and a failure in each style.',
        `\`render --all-views\` is the built CLI on \`groupware\`, including its start-up: the median of ${RUNS} runs.`,
        `The edits are timed as above, with 100 servers and the first view on the screen: the median of ${ROUNDS} rounds. Their limit allows for noise.`,
      ].join('\n'),
      table([
        ['step', 'one view', 'ten views'],
        ['`render --all-views`', round(one), round(ten)],
        ...edits.map(({ name, medians }) => [name, ...medians.map((median) => round(median))]),
      ]),
    ],
  };
}

/** The design with only its first view, and with nine more that all differ. */
function withOneAndTenViews(design: Design): readonly Design[] {
  const { view } = design;
  const layers = engine.kinds.flatMap((kind) => kind.layers);
  const elementId = Object.values(design.elements).find(({ type }) => type === 'server')?.id ?? '';
  const scenario = [{ type: 'fail', elementId }] as const;
  const others: Partial<View>[] = [
    ...PRESET_NAMES.filter((name) => name !== 'storage').map((name) => ({
      hiddenLayers: layersHiddenIn(name, layers),
    })),
    { style: 'docs' },
    { scenario },
    { scenario, style: 'docs' },
  ];
  const views = others.map((own, at) => ({ ...view, name: `View ${at + 2}`, ...own }));
  return [withViews(design, [view]), withViews(design, [view, ...views])];
}

function timeRender(program: string): number[] {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    const designs = withOneAndTenViews(engine.startFrom(groupware));
    const runs = Array.from({ length: RUNS }, () =>
      designs.map((design) => {
        writeFileSync(join(folder, 'design.json'), printDesign(design));
        return measure([program, 'render', 'design.json', '--all-views', '-o', 'output'], folder).milliseconds;
      }),
    );
    return designs.map((_design, at) =>
      percentile(
        runs.map((run) => run[at] ?? NaN),
        0.5,
      ),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function timeEdits(browser: Browser, url: string): Promise<{ name: string; medians: number[] }[]> {
  const sessions = [];
  for (const design of withOneAndTenViews(designOfPairs(100))) {
    const times: { name: string; time: number }[] = [];
    sessions.push({ design, times, addedIds: [] as string[], page: await openDesign(browser, url, design) });
  }
  for (let count = 0; count < WARM_UP + ROUNDS; count += 1) {
    // The page that goes first in a round is slightly slower.
    for (const session of count % 2 === 0 ? sessions : sessions.toReversed()) {
      for (const { name, time, design } of await editRound(session.page, session.design, count, session.addedIds)) {
        session.design = design;
        if (count >= WARM_UP) session.times.push({ name, time });
      }
    }
  }
  for (const { page } of sessions) await page.context().close();
  const all = sessions.map(({ times }) => times);
  return EDITS.map((name) => ({
    name,
    medians: all.map((times) =>
      percentile(
        times.flatMap((one) => (one.name === name ? one.time : [])),
        0.5,
      ),
    ),
  }));
}
