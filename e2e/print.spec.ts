import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './workbench.ts';

test('an architect prints the diagram, the simulated failure and the findings in any theme @fresh', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Simulation');
  await page.getByLabel('Element to fail').selectOption({ label: 'alice' });
  await page.getByRole('button', { name: 'Simulate failure', exact: true }).click();
  await expect(workbench.drawn(/^Data Disk, 500 GiB, .*Primary, in bob/)).toBeVisible();
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });

  // Chromium tells the page as before any print, and takes what is there then; what is hidden on paper has no inner text.
  const sheets: string[] = [];
  await page.exposeFunction('keepSheet', (text: string) => sheets.push(text));
  await page.evaluate(() => {
    addEventListener('beforeprint', () => {
      (window as unknown as { keepSheet(text: string): void }).keepSheet(document.body.innerText);
    });
  });
  const pdf = await page.pdf({ format: 'A4' });
  expect(pdf.subarray(0, 5).toString('latin1')).toBe('%PDF-');
  // Vectors with text, and no picture of pixels.
  expect(pdf.toString('latin1')).not.toContain('/Subtype /Image');
  await expect.poll(() => sheets.length).toBe(1);
  expect(sheets[0]).toMatch(
    /^DRBD, single-primary\s+Design review of \d{4}-\d\d-\d\d\. Debian 13, \d+ elements; the diagram shows the failures listed below/,
  );
  for (const words of ['unavailable', 'alice fails', 'bob fences alice', 'Findings', 'Add a quorum device'])
    expect(sheets[0]).toContain(words);
  await expect(workbench.part(testIds.printSheet)).toHaveCount(0);
});

test('an author exports a standalone page, in which no name can run a script', async ({ workbench, page, context }) => {
  await workbench.startFrom('DRBD, single-primary');
  const hostile = '</title><script>document.title = "run"</script><img src=x onerror="document.title=1">';
  await page.getByLabel('Design name').fill(hostile);
  const saved = await workbench.exportAs('HTML page');
  expect(saved.name).toMatch(/\.html$/);

  const other = await context.newPage();
  const asked: string[] = [];
  other.on('request', (request) => asked.push(request.url()));
  await other.setContent(saved.bytes.toString('utf8'));
  await expect(other.getByRole('heading', { level: 1 })).toHaveText(hostile);
  await expect(
    other.getByRole('img', {
      name: /^alice \(active\) has .* DRBD kolab from alice to bob\./,
    }),
  ).toBeVisible();
  await expect(other.getByRole('heading', { name: 'Findings' })).toBeVisible();
  await expect(other.getByText('Add a quorum device on a third machine.')).toBeVisible();
  expect(await other.title()).toBe(hostile);
  expect(await other.locator('script').count()).toBe(0);
  expect(asked).toEqual([]);
});
