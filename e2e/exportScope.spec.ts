import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';

test('an author exports one server, with or without the failure, with a title and a legend', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.clickCard(/^alice,/);
  // Exports take the style of the screen.
  await workbench.chooseStyle('Graphviz');
  await workbench.openTab('Simulation');
  await page.getByLabel('Element to fail').selectOption({ label: 'alice' });
  await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).click();
  const text = async (name: string): Promise<string> => (await workbench.exportAs(name)).bytes.toString('utf8');

  const failing = await text('SVG');
  expect(failing).toMatch(/>Scenario: alice fails\.</);
  expect(failing).not.toContain('>active server</text>');
  const dialog = await workbench.openExport();
  await dialog.getByLabel('Title', { exact: true }).check();
  await dialog.getByLabel('Legend').check();
  await expect(dialog.getByRole('button', { name: 'Download SVG' })).toBeEnabled();
  expect(await text('SVG')).toMatch(/>DRBD, single-primary<\/text>[^]*>failed<\/text>/);

  await dialog.getByLabel('Simulation state').selectOption('Normal operation');
  await expect(dialog.getByText('The diagram shows the current failure scenario')).toHaveCount(0);
  const healthy = await text('SVG');
  expect(healthy).toContain('>active server</text>');
  expect(healthy).not.toContain('>failed');
  await dialog.getByLabel('Embed design').check();
  expect(await text('SVG')).toContain('<metadata>');

  await dialog.getByLabel('Export scope').selectOption('Selected element');
  const part = await workbench.exportAs('SVG');
  expect(part.name).toBe('drbd-single-primary-part.svg');
  expect(part.bytes.toString('utf8')).toContain('>alice<');
  // Whoever gives away a part gives away no more than is seen.
  expect(part.bytes.toString('utf8')).not.toMatch(/<metadata>|>bob</);
  expect(await text('DOT')).not.toContain('bob');
  const png = await workbench.exportAs('PNG');
  expect(png.name).toBe('drbd-single-primary-part.png');
  expect(png.bytes.includes('server-alice')).toBe(false);
  await workbench.expectAccessibleInAllLooks();

  await dialog.getByRole('button', { name: 'Create document…' }).click();
  const document = page.getByRole('dialog', { name: 'Design document' });
  await expect(document.getByLabel('What has changed since…')).toBeVisible();
  await expect(document.getByText('shows the current failure scenario')).toHaveCount(0);
});

test('finding badges are off at first, and the design is embedded only while the box is checked', async ({
  workbench,
  page,
}) => {
  await workbench.openDesign(example('drbd-single-primary', { 'drbd-kolab': { protocol: 'A' } }));
  const svg = async (): Promise<string> => (await workbench.exportAs('SVG')).bytes.toString('utf8');
  const finding = /has (an error|a warning)/;
  const dialog = await workbench.openExport();
  expect(await svg()).not.toMatch(finding);
  await dialog.getByLabel('Finding badges').check();
  expect(await svg()).toMatch(finding);

  await dialog.getByLabel('Finding badges').uncheck();
  const withoutBadges = await svg();
  expect(withoutBadges).not.toMatch(finding);
  expect(withoutBadges).not.toMatch(/<metadata>|10\.3\.1\.31/);

  await dialog.getByLabel('Embed design').check();
  await expect(dialog).toContainText(
    'the whole design, including fence (IPMI) addresses, notes and all that is hidden',
  );
  expect(await svg()).toContain('10.3.1.31');
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  expect(await svg()).not.toMatch(/<metadata>|10\.3\.1\.31/);
  expect((await workbench.exportAs('PNG')).bytes.includes('cluster-design')).toBe(false);
  expect((await workbench.exportAs('what to buy')).bytes.toString('utf8')).toContain('"Server",2,"alice and bob",0');
});
