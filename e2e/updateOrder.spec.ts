import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

/** Clicks a button, and notes what the page shows before that and in each frame, until all panes have changed. */
function framesAfterClick(button, ids) {
  const textOf = (id) => document.querySelector(`[data-test="${id}"]`).textContent;
  const shapes = () =>
    [...document.querySelectorAll('svg[role="group"] [data-element]')]
      .map((item) => `${item.getAttribute('transform')} ${item.querySelector('path')?.getAttribute('d')}`)
      .join();
  const look = () => ({ shapes: shapes(), panes: [ids.inspector, ids.outline, ids.findingsCount].map(textOf) });
  const frames = [look()];
  button.focus();
  button.click();
  return new Promise((resolve) => {
    const note = () => {
      frames.push(look());
      if (frames.at(-1).panes.every((text, at) => text !== frames[0].panes[at])) resolve(frames);
      else requestAnimationFrame(note);
    };
    requestAnimationFrame(note);
  });
}

test('the first frame after an edit has the finished picture, and the panes and the findings follow', async ({
  workbench,
}) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  await workbench.clickCard(/^alice/);
  await expect(workbench.part(testIds.inspector).getByRole('heading', { name: 'Server', exact: true })).toBeVisible();
  const [before, first, ...later] = await workbench.palette('disk-data').evaluate(framesAfterClick, testIds);
  expect(first.shapes).not.toBe(before.shapes);
  expect(first.panes).toEqual(before.panes);
  expect([...new Set(later.map(({ shapes }) => shapes))]).toEqual([first.shapes]);
});

test('keys that are typed at once after an edit reach the new element', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.clickCard(/^alice/);
  await workbench.palette('disk-data').click();
  await page.keyboard.press('F2');
  await page.keyboard.type('Archive\n');
  await expect(workbench.box(/^Archive, Disk in alice/)).toBeVisible();
});

test('a checkbox that a click does not focus, as in Safari, shows its new value at once', async ({ workbench }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  await workbench.clickCard(/^IMAP/);
  const checkbox = workbench.part(testIds.inspector).locator('input[type="checkbox"][id$="isTentative"]');
  const [before, after] = await checkbox.evaluate((box) => {
    const { checked } = box;
    box.click();
    return [checked, box.checked];
  });
  expect(after).toBe(!before);
});
