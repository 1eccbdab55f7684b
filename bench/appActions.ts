import { testIds } from '../src/app/ui/testIds.ts';
import type { Design } from '../src/core/model/design.ts';
import { DIALOG, type AppDriver } from './appDriver.ts';
import { withTrailingSlashes } from './shapes.ts';
import type { ActionTime } from './timeAction.ts';

/** The design that is open. */
export interface Sample {
  readonly text: string;
  /** 1 at the usual size. */
  readonly factor: number;
}

/** Prepares an action, does it, and returns its time, or undefined if the app refuses it. It leaves the design as it was, unless all later actions open their own. */
export type AppAction = (app: AppDriver, sample: Sample) => Promise<ActionTime | undefined>;

const USUAL_HOST_ROWS = 20;
const part = (id: string): string => `[data-test="${id}"]`;
const EXPORT = '[aria-label="Download SVG"]';
const DOCUMENT = '[aria-label="Download Word"]';

const dialog =
  (label: string, content = ''): AppAction =>
  (app) =>
    app.command(label, `${DIALOG} ${content}`);

const tab =
  (label: string, id: string): AppAction =>
  async (app) => {
    const time = await app.command(label, part(id));
    await app.time(() => app.click('button[aria-label="Close panel"]'));
    return time;
  };

const download =
  (label: string, content: string, button: string): AppAction =>
  async (app) => {
    await app.show(label, content);
    return app.download(button);
  };

const onAll =
  (label: string): AppAction =>
  async (app) => {
    await app.command('Select all');
    return app.undone(await app.command(label));
  };

/** A design with findings that can be fixed. Its title tells when it is open. */
function withSlashes(text: string): string {
  const design = JSON.parse(withTrailingSlashes(text)) as Design;
  return JSON.stringify({ ...design, title: `${design.title} with slashes` });
}

function hostList(rows: number): string {
  const lines = Array.from({ length: rows }, (_, at) => `spare${at},10.200.0.${at + 1},/dev/sdb,1 TB`);
  return ['Hostname,Client IP,Data disk,Size', ...lines].join('\n');
}

async function previewHosts(app: AppDriver, { factor }: Sample): Promise<ActionTime> {
  await app.show('Edit hosts and addresses…', part(testIds.hostsInput));
  return app.giveFile(part(testIds.hostsInput), hostList(USUAL_HOST_ROWS * factor), SHEET, 'hosts.csv');
}
const SHEET = '[aria-label="Rows of your sheet"]';

/** Until the preview of all fixes is shown. It leaves another design open. */
async function fixAll(app: AppDriver, { text }: Pick<Sample, 'text'>): Promise<ActionTime> {
  await app.open(withSlashes(text));
  await app.command('Show Findings', part(testIds.findings));
  return app.time(async () => {
    await app.click(`${part(testIds.findings)} button`, 'Fix all');
    await app.waitFor(part(testIds.fixPreview));
  });
}

/** In the order in which they run on one page. So the document finds the analysis done, as it does for a user who has looked at the tab. */
export const APP_ACTIONS: Readonly<Record<string, AppAction>> = {
  'Findings tab': tab('Show Findings', testIds.findings),
  'Simulation tab': tab('Show Simulation', testIds.failure),
  'Resilience tab': tab('Show Resilience', testIds.resilience),
  'DOT tab': tab('Show DOT', testIds.dotText),
  'Files tab': tab('Show Files', testIds.files),
  'list of commands': async (app) => {
    await app.closeDialog();
    return app.time(async () => {
      await app.page.keyboard.press('Control+k');
      await app.waitFor(`${DIALOG} [role="option"]`);
    });
  },
  'describe topology': dialog('Describe topology…'),
  'edit view': dialog('Edit view…'),
  'change the look': dialog('Change the look…'),
  'insert a deployment': dialog('Insert a deployment…'),
  versions: dialog('Version history…'),
  'plan change': dialog('Plan change…'),
  'Export, with the link': dialog('Copy link…', '[aria-label="Copy link"]'),
  ...Object.fromEntries(
    ['SVG', 'DOT', 'PNG', 'draw.io file', 'what to buy', 'design file'].map((name) => [
      `Export: ${name}`,
      download('Export in more formats…', EXPORT, `Download ${name}`),
    ]),
  ),
  'Export: all figures': download('Export in more formats…', EXPORT, 'Export all figures'),
  'bundle dialog': dialog('Download bundle…'),
  'bundle: ZIP': async (app) => {
    await app.command('Download bundle…', DIALOG);
    return app.download('Download');
  },
  document: dialog('Design document…', DOCUMENT),
  'document: HTML': download('Design document…', DOCUMENT, 'Download HTML'),
  'document: Word': download('Design document…', DOCUMENT, 'Download Word'),
  'compare designs': async (app, { text }) => {
    await app.command('Compare designs…', `${DIALOG} iframe`);
    return app.giveFile(part(testIds.comparisonInput), withSlashes(text), `${DIALOG} input:checked`);
  },
  'find differences': async (app, { text }) => {
    await app.command('Find differences…', `${DIALOG} select`);
    return app.giveFile(`${DIALOG} input[aria-label="Files"]`, withSlashes(text), '[aria-label="Differences"]');
  },
  'change storage': async (app, { text }) => {
    const elements = Object.values((JSON.parse(text) as Design).elements);
    await app.command(elements.find(({ type }) => type === 'mount')?.name ?? '');
    return app.command('Change storage to…', `${DIALOG} form`);
  },
  'host table': dialog('Edit hosts and addresses…', 'table'),
  'host list: preview': previewHosts,
  'host list: leave out a row': async (app, sample) => {
    if (!(await app.page.locator(SHEET).count())) await previewHosts(app, sample);
    return app.time(() => app.click(`${SHEET} tbody input`));
  },
  'select all': (app) => app.command('Select all'),
  'copy all': async (app) => {
    await app.command('Select all');
    return app.command('Copy');
  },
  'paste all': async (app) => {
    for (const label of ['Select all', 'Copy', 'Clear selection']) await app.command(label);
    return app.undone(await app.command('Paste', `${part(testIds.undo)}[aria-label^="Undo: Paste"]`));
  },
  'duplicate all': onAll('Duplicate'),
  'delete all': onAll('Delete selection'),
  'Workbench style': async (app) => app.undone(await app.command('Diagram style: Workbench')),
  'Fix all': fixAll,
  improve: async (app, { text }) => {
    await app.open(
      JSON.stringify({ ...(JSON.parse(text) as Design), title: 'With a goal', goal: { survives: ['server'] } }),
    );
    return app.command('Find improvements…', `${DIALOG} .report`);
  },
};
