import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import {
  expect,
  test as base,
  type BrowserContext,
  type Download,
  type FrameLocator,
  type Locator,
  type Page,
} from '@playwright/test';
import { paletteTestId, testIds } from '../../src/app/ui/testIds.ts';
import { restOf } from './gestures.ts';
import { addJitter, hasJitter } from './jitter.ts';
import { everyNth, isFull, sample } from '../../tests/support/full.ts';
import { describePage, openSharedPage, resetPage } from './sharedPage.ts';
import { type Folder, withFolder } from '../../tests/support/folder.ts';

const AXE_TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** How the page may look but light, and the rule that its texts have to keep then. */
const OTHER_LOOKS = [
  ['dark', 'no-preference', 'color-contrast'],
  ['dark', 'more', 'color-contrast-enhanced'],
  ['light', 'more', 'color-contrast-enhanced'],
] as const;

const DIALOG = 'dialog[open]';

/** Milliseconds. */
const LONGEST_TRANSITION = 3_000;

/** Playwright's own warning where a story does without the service worker. */
const WORKER_BLOCKED = 'Service Worker registration blocked by Playwright';

/** The selector of a marked part of the page. */
export const at = (mark: string): string => `[data-test="${mark}"]`;

/** The button in the top bar. The palette, which loads later, has an NFS export of the same name. */
export const exportButton = (page: Page): Locator =>
  page.getByRole('banner').getByRole('button', { name: 'Export', exact: true });

/** The page in the words of its users. */
export class Workbench {
  readonly page: Page;
  /** How often another look than the light one was taken. */
  private looked = 0;
  /** The number of design files opened. Each gets its own name, which the page repeats. */
  private opened = 0;

  constructor(page: Page) {
    this.page = page;
  }

  part(mark: string): Locator {
    return this.page.locator(at(mark));
  }

  async open(): Promise<void> {
    await this.page.goto('./');
    await expect(this.part(testIds.saveState)).toBeVisible();
  }

  /** Starts from one of the cards of the empty page, as a user who has chosen the Workbench style before. */
  async startFrom(title: string): Promise<void> {
    await this.preferWorkbench();
    await this.startFromCard(title);
  }

  /** Replaces the open design from the Templates menu. The template opens a moment after the click. */
  async switchToTemplate(title: string): Promise<void> {
    const name = new RegExp(`^${title}`);
    await this.page.getByRole('button', { name: 'Templates' }).click();
    await this.page.getByRole('menuitem', { name }).first().click();
    await expect(this.page.getByLabel('Design name')).toHaveValue(name);
  }

  async preferWorkbench(): Promise<void> {
    await this.page.evaluate(() => localStorage.setItem('quorate-style', 'workbench'));
  }

  /** The editor then starts with the groups of the palette and the design's settings unfolded, or folded as on a first visit. */
  async rememberFolds(state: 'open' | 'closed'): Promise<void> {
    const keys = ['storage', 'services', 'network', 'boxes', 'settings'].map((name) => `quorate-fold-${name}`);
    await this.page.evaluate(([all, value]) => all.forEach((key) => localStorage.setItem(key, value)), [
      keys,
      state,
    ] as const);
  }

  /** New designs then open in Graphviz. */
  async forgetStyle(): Promise<void> {
    await this.page.evaluate(() => localStorage.removeItem('quorate-style'));
  }

  async forgetPreferences(): Promise<void> {
    await this.forgetStyle();
    await this.rememberFolds('closed');
  }

  async startAsNewUser(title: string): Promise<void> {
    await this.forgetPreferences();
    await this.startFromCard(title);
  }

  async startFromCard(title: string): Promise<void> {
    await this.part(testIds.start)
      .getByRole('button', { name: new RegExp(`^${title}`) })
      .click();
    await expect(this.figure()).toBeVisible();
    await this.editorLoaded();
  }

  /** The keys and panels of the editor are loaded after the first diagram, and so are the rules. */
  async editorLoaded(): Promise<void> {
    await expect(this.page.getByRole('img', { name: /^Loading the editor$/ })).toHaveCount(0);
    await expect(this.part(testIds.findingsCount)).toBeVisible();
  }

  async startEmpty(): Promise<void> {
    await this.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }).click();
    await expect(this.part(testIds.drawingArea)).toBeVisible();
    await this.editorLoaded();
  }

  /** Opens a design file, and waits until it has replaced the previous design. */
  async openDesign(design: object): Promise<void> {
    const buffer = Buffer.from(JSON.stringify(design));
    const name = `design-${(this.opened += 1)}.quorate.json`;
    await this.part(testIds.fileInput).setInputFiles({ name, mimeType: 'application/json', buffer });
    // A design that is already saved in the browser opens without an undo step.
    const undo = this.part(testIds.undo).and(this.page.getByLabel(`Undo: Open ${name}`));
    await expect(undo.or(this.page.getByText(`Opened ${name} as saved`)).first()).toBeAttached();
    await expect(this.part(testIds.start)).toHaveCount(0);
    await this.editorLoaded();
    await expect(this.part(testIds.diagram).locator('[aria-busy="true"]')).toHaveCount(0);
  }

  /** The radio button of a style in the toolbar. */
  style(name: 'Workbench' | 'Graphviz'): Locator {
    return this.part(testIds.diagram).getByRole('radio', { name });
  }

  async chooseStyle(name: 'Workbench' | 'Graphviz'): Promise<void> {
    await this.style(name).locator('..').click();
    await this.diagramDrawn();
  }

  /** Shows the view in Graphviz with the Kolab look, which can label servers with their roles. */
  async chooseKolabLook(): Promise<void> {
    await this.chooseStyle('Graphviz');
    await this.page.getByRole('button', { name: 'Look…' }).click();
    await this.page.getByLabel('Start from', { exact: true }).selectOption('Kolab');
    await this.page.getByRole('button', { name: 'Apply', exact: true }).click();
    await this.diagramDrawn();
  }

  figure(): Locator {
    return this.part(testIds.diagram).locator('svg[role="group"]');
  }

  /** An element in the diagram by its description: "alice, Server in kolab". */
  box(description: RegExp): Locator {
    const has = this.page.locator('desc', { hasText: description });
    return this.part(testIds.diagram).locator('[data-element]').filter({ has });
  }

  /** Shows the layers that a template hides. This is an undo step, unless none is hidden. */
  async showLayers(): Promise<void> {
    const button = this.part(testIds.diagram).getByRole('button', { name: /^Layers/ });
    if ((await button.textContent()) === 'Layers') return;
    await button.click();
    await this.page.getByRole('menuitem', { name: 'Show all layers' }).click();
    await expect(this.page.getByRole('menu')).toHaveCount(0);
    await this.diagramDrawn();
  }

  async startWithAllLayers(title: string): Promise<void> {
    await this.startFrom(title);
    await this.showLayers();
  }

  /** Nothing was edited after the template was opened and its layers were shown. */
  async expectUnedited(): Promise<void> {
    await expect(this.part(testIds.undo)).toHaveAccessibleName(/^Undo: (Start from|Show everything)/);
  }

  /** The feedback of a gesture. */
  mark(name: 'accepts' | 'target' | 'refused' | 'landing' | 'ghost' | 'covered'): Locator {
    return this.part(testIds.diagram).locator(`[data-mark="${name}"]`);
  }

  /** The selected elements in the diagram, each once. */
  selectedBoxes(): Locator {
    return this.box(/./).and(this.page.locator('[aria-pressed="true"]'));
  }

  /** The position and zoom of the diagram in its pane. */
  view(): Promise<{ x: number; y: number; zoom: number }> {
    return this.figure().evaluate((svg) => {
      const { e, f, a } = svg.querySelector('g')!.getCTM()!;
      return { x: e, y: f, zoom: a };
    });
  }

  /** Waits until the diagram shows the current design. */
  async diagramDrawn(): Promise<void> {
    await expect(this.part(testIds.diagram).locator('[aria-busy="false"]')).toBeVisible();
  }

  /** A part of the figure by its spoken label: "Data Disk, 500 GiB, DRBD kolab, Secondary, in bob". */
  drawn(label: string | RegExp, exact = false): Locator {
    return this.figure().getByRole('button', { name: label, exact });
  }

  /** Clicks the title of a card; its middle belongs to a row. */
  async clickCard(label: RegExp): Promise<void> {
    const card = this.drawn(label).first();
    await restOf(card);
    await card.click({ position: { x: 30, y: 10 } });
  }

  /** How far lines of the figure bow out between their corners, at most and in its points: 0 if all are straight. */
  async bow(): Promise<number> {
    const lines = this.figure().locator('[data-kind="arrow"] > path:last-of-type');
    const paths = await lines.evaluateAll((found) => found.map((path) => path.getAttribute('d') ?? ''));
    return Math.max(...paths.map(bowOf));
  }

  palette(itemId: string): Locator {
    return this.page.locator(at(paletteTestId(itemId)));
  }

  /** The label that follows the pointer while a palette item is dragged. */
  dragImage(): Locator {
    return this.page.locator('body > [aria-hidden="true"][style*="translate"]');
  }

  async openTab(name: 'Findings' | 'Simulation' | 'Resilience' | 'DOT' | 'Files'): Promise<void> {
    await this.page.getByRole('tab', { name }).click();
  }

  /** The row of a file or folder in the tree of the bundle. */
  bundleRow(path: string): Locator {
    return this.page.locator(`${at(testIds.fileRow)}[data-path="${path}"]`);
  }

  /** Shows a file of the bundle; its folders are unfolded. */
  async openBundleFile(path: string): Promise<void> {
    const parts = path.split('/');
    for (let depth = 1; depth < parts.length; depth += 1) {
      const folder = this.bundleRow(parts.slice(0, depth).join('/'));
      if ((await folder.getAttribute('aria-expanded')) === 'false') await folder.click();
    }
    await this.bundleRow(path).click();
  }

  finding(ruleId: string): Locator {
    return this.page.locator(`${at(testIds.finding)}[data-rule="${ruleId}"]`);
  }

  /** The row of the list of findings that is looked at. */
  currentFinding(): Locator {
    return this.page.locator(`${at(testIds.finding)}[aria-current="true"]`);
  }

  /** The number of findings that stand, as the status bar counts them. */
  async countFindings(): Promise<number> {
    const text = (await this.part(testIds.findingsCount).textContent()) ?? '';
    return [...text.matchAll(/\d+(?!\d| waived)/g)].reduce((sum, [digits]) => sum + Number(digits), 0);
  }

  /** What the page says happened, one text for each step. */
  failureSteps(): Locator {
    return this.part(testIds.failureStep);
  }

  /** Opens the Export dialog unless it is open, and by default its further formats and options. */
  async openExport(formats: 'main' | 'all' = 'all'): Promise<Locator> {
    const dialog = this.page.getByRole('dialog', { name: 'Export' });
    if (!(await dialog.isVisible())) await exportButton(this.page).click();
    const fold = dialog.locator('details', { hasText: 'More formats' });
    if (formats === 'all' && (await fold.getAttribute('open')) === null) await fold.locator('summary').click();
    return dialog;
  }

  /** Opens the export dialog, clicks a download button and gives the file's name and bytes. */
  async exportAs(button: string): Promise<{ name: string; bytes: Buffer }> {
    const dialog = await this.openExport(['SVG', 'DOT'].includes(button) ? 'main' : 'all');
    return this.download(() => dialog.getByRole('button', { name: `Download ${button}`, exact: true }).click());
  }

  /** Downloads an SVG or PNG with the design in it. */
  async exportWithDesign(format: 'SVG' | 'PNG'): Promise<{ name: string; bytes: Buffer }> {
    const dialog = await this.openExport();
    await dialog.getByLabel('Embed design').check();
    return this.exportAs(format);
  }

  /** Downloads the bundle, starting with the button in this part of the page. */
  async downloadBundle(from: Locator = this.page.getByRole('banner')): Promise<{ name: string; bytes: Buffer }> {
    await from.getByRole('button', { name: 'Download bundle…' }).click();
    const dialog = this.page.getByRole('dialog', { name: 'Download bundle' });
    const zip = await this.download(() => dialog.getByRole('button', { name: 'Download', exact: true }).click());
    await dialog.getByRole('button', { name: 'Close' }).click();
    return zip;
  }

  /** Opens the design document from the Export dialog, and waits until it is ready. */
  async openDocument(): Promise<Locator> {
    await exportButton(this.page).click();
    await this.page.getByRole('button', { name: 'Create document…' }).click();
    const dialog = this.page.getByRole('dialog', { name: 'Design document' });
    await expect(dialog.getByRole('button', { name: 'Download Word' })).toBeEnabled();
    await expect(this.documentPreview().getByRole('heading', { level: 1 })).toBeVisible();
    return dialog;
  }

  documentPreview(): FrameLocator {
    return this.page.getByTitle('Preview of the document').contentFrame();
  }

  /** The SVG of each figure in the preview. */
  documentFigures(): Promise<string[]> {
    return this.documentPreview()
      .locator('figure:has(figcaption) img')
      .evaluateAll((images) => images.map((image) => atob(image.getAttribute('src')!.split(',')[1]!)));
  }

  /** Waits until `act` has made the browser print the design document. */
  async expectPrint(act: () => Promise<void>): Promise<void> {
    await this.page.evaluate(() => {
      const stub = ({ target }: Event): void => {
        if (!(target instanceof HTMLIFrameElement)) return;
        document.removeEventListener('load', stub, true);
        target.contentWindow!.print = () => target.setAttribute('data-printed', target.contentDocument!.body.innerText);
      };
      document.addEventListener('load', stub, true);
    });
    await act();
    await expect(this.page.getByTitle('Preview of the document')).toHaveAttribute('data-printed', /Contents/);
  }

  async download(act: () => Promise<void>): Promise<{ name: string; bytes: Buffer }> {
    const [download] = await Promise.all([this.page.waitForEvent('download'), act()]);
    return { name: (download as Download).suggestedFilename(), bytes: readFileSync(await download.path()) };
  }

  /** A reload is slow. By default, persistence.spec.ts alone tests that designs and preferences survive one. */
  async reloadInFullRun(): Promise<void> {
    if (isFull) await this.page.reload();
  }

  /** Waits until the status bar says that the design is stored. */
  async waitUntilSaved(): Promise<void> {
    await expect(this.part(testIds.saveState)).toHaveAttribute('data-phase', 'saved');
  }

  /** Fails when axe finds anything against WCAG 2.2 A and AA or best practice, on the page or in one part of it. */
  async expectAccessible(mark?: string): Promise<void> {
    expect(await this.violations((axe) => axe.withTags(AXE_TAGS), mark && at(mark))).toEqual([]);
  }

  /**
   * The same in the light theme, and then the colors in dark and in both with high contrast, where text needs a ratio of 7 to 1,
   * or 4.5 to 1 if it is large (WCAG 2.2, 1.4.6). That is the full run. The sample scans only the part that `selector` names,
   * in the light theme. With `html`, it adds one other theme in turn.
   */
  async expectAccessibleInAllLooks(selector?: string): Promise<void> {
    const { page } = this;
    expect(await this.violations((axe) => axe.withTags(AXE_TAGS), isFull ? undefined : selector)).toEqual([]);
    const looks = sample(
      OTHER_LOOKS,
      selector === 'html' ? everyNth(OTHER_LOOKS.length, (this.looked += 1)) : () => false,
    );
    for (const [colorScheme, contrast, rule] of looks) {
      await page.emulateMedia({ colorScheme, contrast });
      await expect(page.locator('html')).toHaveAttribute('data-contrast', contrast === 'more' ? 'more' : 'normal');
      const faint = await this.violations((axe) => axe.withRules([rule, 'link-in-text-block']), selector);
      expect(faint, `${colorScheme}, contrast: ${contrast}`).toEqual([]);
    }
    await page.emulateMedia({ colorScheme: null, contrast: null });
  }

  private async violations(choose: (axe: AxeBuilder) => AxeBuilder, selector?: string): Promise<string[]> {
    await this.waitForStableColors();
    // A page that has axe from the state before does not read its source again.
    const kept = (await this.page.evaluate(() => 'axe' in window)) ? { axeSource: 'void axe' } : {};
    // The places of what passes are not told, and no second page is opened to sum up frames of other hosts, of which the
    // page has none: both together take longer than the rules.
    const axe = choose(
      new AxeBuilder({ page: this.page, ...kept }).options({ resultTypes: ['violations'] }),
    ).setLegacyMode();
    // The page behind a dialog has its own scan.
    const part = selector ?? (!isFull && (await this.page.locator(DIALOG).count()) > 0 ? DIALOG : undefined);
    const { violations } = await (part === undefined ? axe : axe.include(part)).analyze();
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(' | ')}`);
  }

  /**
   * Waits for transitions that end: halfway from one colour to another no text need be legible. None takes a second, so
   * that one which the browser does not end is not waited for longer than a few.
   */
  private async waitForStableColors(): Promise<void> {
    await this.page.evaluate(async (longest) => {
      const ending = document.getAnimations().filter((one) => one.effect?.getComputedTiming().endTime !== Infinity);
      const rest = Promise.allSettled(ending.map(async (one) => one.finished));
      await Promise.race([rest, new Promise((resolve) => setTimeout(resolve, longest))]);
    }, LONGEST_TRANSITION);
  }
}

/** The largest distance of a control point of a path from the way between the ends of its piece. */
function bowOf(path: string): number {
  const numbers = path.match(/-?[\d.]+/g)?.map(Number) ?? [];
  let bow = 0;
  for (let at = 0; at + 8 <= numbers.length; at += 6) {
    const [x = 0, y = 0, ...rest] = numbers.slice(at, at + 8);
    const [width, height] = [(rest[4] ?? 0) - x, (rest[5] ?? 0) - y];
    for (const [toX = 0, toY = 0] of [rest.slice(0, 2), rest.slice(2, 4)]) {
      bow = Math.max(bow, Math.abs((toX - x) * height - (toY - y) * width) / (Math.hypot(width, height) || 1));
    }
  }
  return bow;
}

/** A page of a worker, and what it showed when it was loaded. */
interface SharedPage {
  readonly page: Page;
  readonly startPage: string;
}

const sharedPages = new Map<string, SharedPage>();

/** Playwright and axe add listeners to every frame, which the sandbox of the document's preview does not run. */
const TOOL_BLOCKED = "Blocked script execution in 'about:srcdoc";

/** The errors and warnings of each context since its last test, including breaches of the content security policy. */
const troubles = new WeakMap<BrowserContext, string[]>();

async function watch(context: BrowserContext): Promise<void> {
  const seen: string[] = [];
  troubles.set(context, seen);
  context.on('console', (message) => {
    if (message.text() === WORKER_BLOCKED || message.text().startsWith(TOOL_BLOCKED)) return;
    if (message.type() === 'error' || message.type() === 'warning') seen.push(message.text());
  });
  context.on('weberror', (error) => seen.push(error.error().message));
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', (event) => {
      console.error(`content policy: ${event.violatedDirective} ${event.blockedURI}`);
    });
  });
  if (hasJitter) await addJitter(context);
}

/**
 * `workbench` is the app on its start page, for a user who has chosen the Workbench style and opened all folds before. An error or warning in any tab fails a test that uses it.
 * A test gets a browser context of its own if it is tagged `@fresh` or sets `isFresh`, and in the full run.
 */
export const test = base.extend<{
  isFresh: boolean;
  shared: SharedPage | undefined;
  workbench: Workbench;
  folder: Folder;
}>({
  ...withFolder,
  isFresh: [isFull, { option: true }],
  shared: async ({ browser, isFresh, hasTouch, isMobile, viewport, permissions }, use, info) => {
    if (isFresh || info.tags.includes('@fresh')) return use(undefined);
    const device = JSON.stringify([hasTouch, isMobile && viewport]);
    if (!sharedPages.has(device)) {
      const context = await browser.newContext();
      await watch(context);
      const page = await openSharedPage(context);
      await new Workbench(page).open();
      sharedPages.set(device, { page, startPage: await describePage(page) });
    }
    const shared = sharedPages.get(device)!;
    await shared.page.setViewportSize(viewport!);
    if (permissions) await shared.page.context().grantPermissions(permissions);
    await use(shared);
    // After a failure, Playwright starts a new worker.
    if (info.status !== 'passed') return;
    await shared.page.setViewportSize(viewport!);
    await resetPage(shared.page, shared.startPage);
  },
  context: async ({ shared, browser }, use) => {
    if (shared) return use(shared.page.context());
    const context = await browser.newContext();
    await use(context);
    await context.close();
  },
  page: async ({ shared, context }, use) => use(shared?.page ?? (await context.newPage())),
  workbench: async ({ shared, page, context }, use) => {
    const workbench = new Workbench(page);
    if (!shared) {
      await watch(context);
      await workbench.open();
    }
    await workbench.preferWorkbench();
    await workbench.rememberFolds('open');
    await use(workbench);
    expect(troubles.get(context)!.splice(0)).toEqual([]);
  },
});

export { expect };
