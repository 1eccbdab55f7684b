import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './workbench.ts';

test('the inspector stores typed values in their standard notation, and keeps a conflicting prefix', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  const inspector = workbench.part(testIds.inspector);
  const type = async (label: string, text: string, stored: string): Promise<void> => {
    const field = inspector.getByLabel(label, { exact: true });
    await field.focus();
    await page.keyboard.press('Control+a');
    await page.keyboard.type(text);
    await expect(field, 'what is being typed stays as it is').toHaveValue(text);
    await field.blur();
    await expect(field).toHaveValue(stored);
  };
  const select = async (name: RegExp): Promise<void> => {
    await workbench.box(name).first().focus();
    await page.keyboard.press('Enter');
  };

  await select(/, Mount/);
  await type('Mount point', '/srv//mail/', '/srv/mail');
  await select(/, NAS filer/);
  await type('Hostname', ' nas.example.org.', 'nas.example.org');
  const ip = await inspector.getByLabel('IP address', { exact: true }).inputValue();
  await type('IP address', `${ip}/24`, ip);
  await type('IP address', `${ip}/16`, `${ip}/16`);
  await workbench.openTab('Findings');
  await expect(workbench.finding('nas/address-malformed')).toContainText('the prefix length /16, but its network is');
});
