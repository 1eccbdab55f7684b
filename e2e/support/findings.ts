import type { Locator, Page } from '@playwright/test';
import { testIds } from '../../src/app/ui/testIds.ts';
import { example } from './examples.ts';
import { expect, type Workbench } from './workbench.ts';

export const PROTOCOL = 'drbd/dual-primary-needs-protocol-c';
export const PORT = 'drbd/port-duplicate';

/**
 * Two primaries with DRBD 9 and protocol A over one path, without the template's waiver: two errors (one has a fix), a warning
 * and an info on one element.
 */
export const BROKEN = {
  ...example('drbd-dual-primary', { 'drbd-data': { generation: '9', protocol: 'A' } }),
  waivers: {},
};
/** Two resources on one port: one rule finds something twice, and can mend it. */
export const SAME_PORT = example('drbd-cross-link', { 'drbd-ldap': { port: 7788 }, 'drbd-imap': { port: 7788 } });

export async function openFindings(workbench: Workbench, design: object): Promise<void> {
  await workbench.openDesign(design);
  await workbench.openTab('Findings');
  await expect(workbench.part(testIds.finding).first()).toBeVisible();
}

export function dialog(page: Page): Locator {
  return page.getByRole('dialog');
}

/** The findings of the list that are on the page. */
export function rows(workbench: Workbench): Locator {
  return workbench.part(testIds.finding);
}

/** The head of a group by its words. */
export function group(workbench: Workbench, name: string | RegExp): Locator {
  return workbench.part(testIds.findingGroup).filter({ hasText: name });
}

export async function groupBy(page: Page, order: 'By severity' | 'By element' | 'By rule'): Promise<void> {
  await page.getByLabel('Sort and group').selectOption({ label: order });
}
