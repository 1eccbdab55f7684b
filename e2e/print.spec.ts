import { strFromU8, unzipSync } from 'fflate';
import { expect, test, Workbench } from './support/workbench.ts';

const SECTIONS = [
  'Summary',
  'How it works',
  'What happens when something fails',
  'What to provide',
  'Risks and assumptions',
];

test('an architect prints the document with the simulated failure, in any theme @fresh @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Simulation');
  await page.getByLabel('Element to fail').selectOption({ label: 'bob' });
  await page.getByRole('button', { name: 'Simulate failure', exact: true }).click();
  await expect(workbench.drawn(/^bob, (failed|fenced)/)).toBeVisible();
  await page.emulateMedia({ colorScheme: 'dark' });

  // The browser's own command takes what is there at once. What is hidden on paper has no inner text.
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('body')).toHaveText(/^To print the design document[^]*alice/, { useInnerText: true });
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await page.emulateMedia({ media: null });

  await workbench.expectPrint(() => page.keyboard.press('Control+p'));
  const preview = workbench.documentPreview();
  await expect(preview.getByRole('heading', { level: 1 })).toHaveText('DRBD, single-primary');
  await expect(preview.getByRole('heading', { level: 2 })).toHaveText(SECTIONS);
  await expect(preview.locator('body')).toHaveCSS('color', 'rgb(0, 0, 0)');
  await expect(preview.locator('body')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  expect((await workbench.documentFigures()).join()).toContain('Scenario: bob fails.');
});

test('an author fills in the cover, chooses sections and downloads each format', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const hostile = '</title><script>document.title = "run"</script><img src=x onerror="document.title=1">';
  await page.getByLabel('Design name').fill(hostile);
  const dialog = await workbench.openDocument();
  const preview = workbench.documentPreview();
  const figure = await preview.getByRole('img').first().elementHandle();
  await dialog.getByLabel('Customer').pressSequentially('ACME Ltd');
  await expect(preview.getByText('Customer: ACME Ltd')).toBeVisible();
  expect(await figure!.evaluate((image) => image.isConnected), 'typing redraws only the cover').toBe(true);
  await dialog.getByLabel('What to provide').uncheck();
  await dialog.getByLabel('Appendix').check();
  const titles = [...SECTIONS.filter((title) => title !== 'What to provide'), 'Appendix: all failures'];
  await expect(preview.getByRole('link')).toHaveText(titles);
  await preview.getByRole('link').last().click();
  await expect(preview.getByRole('heading', { level: 2 }).last()).toBeInViewport();
  await dialog.getByLabel('What has changed since').check();
  await dialog.getByLabel('Files', { exact: true }).setInputFiles('tests/fixtures/annotated.quorate.json');
  await expect(preview.getByText(/estimated downtime.*(rises|falls|stays)/)).toBeVisible();
  await workbench.expectAccessible();
  await dialog.getByLabel('What has changed since').uncheck();

  const save = (format: string) =>
    workbench.download(() => dialog.getByRole('button', { name: `Download ${format}` }).click());
  const word = unzipSync((await save('Word')).bytes);
  expect(strFromU8(word['word/document.xml']!)).toContain('ACME Ltd');
  expect(Object.keys(word)).toEqual(expect.arrayContaining(['word/media/image1.png', 'word/media/image1.svg']));
  for (const [format, extension] of Object.entries({ Markdown: 'md', reST: 'rst' })) {
    const names = Object.keys(unzipSync((await save(format)).bytes)).map((path) => path.replace(/.*\./, ''));
    expect(new Set(names)).toEqual(new Set([extension, 'svg']));
  }
  const saved = await save('HTML');
  expect(saved.name).toMatch(/\.html$/);
  await preview.getByRole('link').first().focus();
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);

  const other = await context.newPage();
  const asked: string[] = [];
  other.on('request', (request) => asked.push(request.url()));
  await other.setContent(saved.bytes.toString('utf8'));
  await expect(other.getByRole('heading', { level: 1 })).toHaveText(hostile);
  await expect(other.getByRole('heading', { level: 2 })).toHaveText(titles);
  await expect(other.getByRole('img', { name: /\w/ }).first()).toBeVisible();
  expect(await other.title()).toBe(hostile);
  expect(await other.locator('script').count()).toBe(0);
  expect(asked).toEqual([]);
  await new Workbench(other).expectAccessible();
  // Vectors with text, and no picture of pixels.
  expect((await other.pdf({ preferCSSPageSize: true })).toString('latin1')).not.toContain('/Subtype /Image');
});
