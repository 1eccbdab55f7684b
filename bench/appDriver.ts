import type { Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { timeAction, type ActionTime } from './timeAction.ts';

export const DIALOG = 'dialog[open]';
const REFUSAL = '[data-notice] svg.text-bad';

/** Works the app for the benchmark. It finds controls by CSS, because Playwright's search by role would itself block a large page. */
export class AppDriver {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Acts, and waits until the page is at rest. */
  time(act: () => Promise<unknown>): Promise<ActionTime> {
    return timeAction(this.page, act);
  }

  async waitFor(selector: string): Promise<void> {
    await this.page.waitForFunction((css) => document.querySelector(css) !== null, selector, { polling: 20 });
  }

  /** Clicks the first match whose label or text starts with `name`, as soon as it is enabled. */
  async click(selector: string, name = ''): Promise<void> {
    await this.page.waitForFunction(
      ([css, start]) => {
        const found = [...document.querySelectorAll<HTMLElement>(css)].find((one) =>
          (one.ariaLabel ?? one.textContent).trim().startsWith(start),
        );
        if (!found || found.matches(':disabled, [aria-disabled="true"]')) return false;
        // In a task of its own, which is what the browser reports as long.
        setTimeout(() => found.click());
        return true;
      },
      [selector, name] as const,
      { polling: 20 },
    );
  }

  async closeDialog(): Promise<void> {
    if (await this.page.locator(DIALOG).count()) await this.time(() => this.click(`${DIALOG} button`, 'Close'));
  }

  /** Runs an entry of the list of commands. The search for it is not timed. */
  async command(label: string, until = 'body'): Promise<ActionTime> {
    await this.closeDialog();
    await this.page.keyboard.press('Control+k');
    await this.page.locator(`${DIALOG} input`).fill(label);
    await this.page.locator(`${DIALOG} [role="option"]`, { hasText: label }).first().waitFor();
    return this.time(async () => {
      await this.click(`${DIALOG} [role="option"]`, label);
      await this.page.locator(`${DIALOG} [cmdk-root]`).waitFor({ state: 'detached' });
      await this.waitFor(until);
    });
  }

  /** Opens a dialog, unless `content` shows that it is open. */
  async show(label: string, content: string): Promise<void> {
    if (!(await this.page.locator(`${DIALOG} ${content}`).count())) await this.command(label, `${DIALOG} ${content}`);
  }

  /** Undefined if the app refuses, as it does with a picture that is too large. */
  async download(name: string): Promise<ActionTime | undefined> {
    const button = this.page.locator(`${DIALOG} button:is([aria-label="${name}"], :text-is("${name}"))`);
    if (await button.isDisabled()) return undefined;
    const earlier = await this.page.evaluateHandle((css) => document.querySelector(css), REFUSAL);
    const downloaded = this.page.waitForEvent('download').then(() => true);
    const refused = this.page
      .waitForFunction(([css, old]) => (document.querySelector(css) ?? old) !== old, [REFUSAL, earlier] as const, {
        polling: 200,
      })
      .then(() => false);
    const outcome = Promise.race([downloaded, refused]);
    const time = await this.time(() =>
      Promise.all([outcome, button.evaluate((one: HTMLElement) => void setTimeout(() => one.click()))]),
    );
    return (await outcome) ? time : undefined;
  }

  giveFile(input: string, text: string, until: string, name = 'bench.json'): Promise<ActionTime> {
    return this.time(async () => {
      await this.page.locator(input).setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
      await this.waitFor(until);
    });
  }

  /** Opens a design, and waits for its diagram and its findings. */
  async open(text: string): Promise<ActionTime> {
    await this.closeDialog();
    const { title } = JSON.parse(text) as { readonly title: string };
    return this.time(async () => {
      const file = { name: 'bench.json', mimeType: 'application/json', buffer: Buffer.from(text) };
      await this.page.locator(`[data-test="${testIds.fileInput}"]`).setInputFiles(file);
      await this.page.waitForFunction((own) => document.title.includes(`${own} –`), title, { polling: 20 });
      await this.waitFor(`button[data-test="${testIds.findingsCount}"]`);
    });
  }

  /** Returns the time of an edit after it is undone. */
  async undone(time: ActionTime): Promise<ActionTime> {
    await this.command('Undo');
    return time;
  }
}
