import { screen, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { OpenDialog } from '#app/features/import/OpenDialog.tsx';
import { WizardDialog } from '#app/features/wizards/WizardDialog.tsx';
import { CommandList } from '#app/shell/commands/CommandList.tsx';
import { HelpSheet } from '#app/shell/commands/HelpSheet.tsx';
import { currentDesign, useEditor } from '#app/state/store.ts';
import { field, fill, renderEditor, user } from './renderEditor.tsx';

const KEYS = {
  Redo: 'Ctrl+Shift+Z or Ctrl+Y',
  'Select all links': 'Ctrl+Shift+E',
  'Save as…': 'Ctrl+Shift+S',
  'Next finding': 'F8 or Alt+J',
  'Group into…': 'Ctrl+G',
};

test('the help lists shortcuts and gestures', async () => {
  await renderEditor('nas', <HelpSheet onClose={vi.fn()} />);
  expect(document.body.textContent).toContain('All data stays in this browser.');
  const entries = screen.getAllByRole('term').map((term) => [term.textContent, term.nextElementSibling.textContent]);
  expect(Object.fromEntries(entries)).toMatchObject({
    ...KEYS,
    'Replicate a data disk': 'Drag a data disk onto another',
    'Explain the impact, with references': 'E',
    'Go to the next or previous match': 'F3, Shift+F3',
  });
});

test('the list of commands shows the first shortcut of each', async () => {
  await renderEditor('nas', <CommandList onClose={vi.fn()} />);
  for (const [name, keys] of Object.entries(KEYS)) {
    await fill(screen.getByRole('combobox'), name);
    await waitFor(() => expect(screen.getAllByRole('option')[0].textContent).toBe(name + keys.replace(/ or .*/, '')));
  }
});

test('invalid parameters are reported before the wizard runs, and nothing is partly inserted', async () => {
  const onClose = vi.fn();
  await renderEditor('drbd-single-primary', <WizardDialog target="open design" onClose={onClose} />);
  const before = currentDesign();
  const insert = () => user.click(screen.getByRole('button', { name: 'Insert' }));
  await fill(field('Servers'), '9');
  await insert();
  expect(document.activeElement).toBe(field('Servers'));
  expect(screen.getByRole('alert').textContent).toContain('Maximum is 4');
  await fill(field('Servers'), '3');
  await fill(field('Hostnames'), 'Alice');
  await insert();
  expect(screen.getAllByRole('status')[0].textContent).toContain('A server named Alice already exists');
  expect(onClose).not.toHaveBeenCalled();
  expect(currentDesign()).toBe(before);
  await fill(field('Hostnames'), 'mail1 mail2 mail3');
  await insert();
  expect(Object.values(currentDesign().elements)).toContainEqual(expect.objectContaining({ hostName: 'mail3' }));
  expect(useEditor.getState().notice.text).toContain('Inserted DRBD cluster.');
});

test('a subnet that is too small for the servers of a wizard is reported at its field', async () => {
  await renderEditor('drbd-single-primary', <WizardDialog target="open design" onClose={vi.fn()} />);
  await user.click(screen.getByText('GlusterFS volume'));
  await fill(field('Storage subnet'), '10.77.1.0/30');
  await user.click(screen.getByRole('button', { name: 'Insert' }));
  const description = /^3 addresses are required, but 10\.77\.1\.0\/30 has only 2/;
  expect(document.activeElement).toBe(await screen.findByRole('textbox', { name: 'Storage subnet', description }));
});

test('each type of the wizard keeps its values while another is chosen, also rejected ones', async () => {
  const onClose = vi.fn();
  await renderEditor('nas', <WizardDialog target="new design" onClose={onClose} />);
  const shown = (name) => screen.getByRole('textbox', { name, hidden: false });
  await fill(shown('Hostnames'), 'mail1 mail2');
  await fill(shown('Servers'), 'nine');
  await user.click(screen.getByText('GlusterFS volume'));
  await fill(shown('Hostnames'), 'g1 g2 g3');
  await user.click(screen.getByText('DRBD cluster'));
  expect([shown('Hostnames').value, shown('Servers').value]).toEqual(['mail1, mail2', 'nine']);
  await user.click(screen.getByText('GlusterFS volume'));
  expect(shown('Hostnames').value).toBe('g1, g2, g3');
  await user.click(screen.getByRole('button', { name: 'Create' }));
  expect(onClose).toHaveBeenCalled();
});

test.each([
  ['the wizard', <WizardDialog key="" target="new design" onClose={vi.fn()} />, '[id$="hostNames"]', 'closerequest'],
  ['pasted text', <OpenDialog purpose="paste" key="" onClose={vi.fn()} />, 'textarea', 'closerequest'],
  ['the search for a command', <CommandList key="" onClose={vi.fn()} />, 'input', 'any'],
])('a click beside a dialog loses no input, except a search: %s', async (_, dialog, selector, closedBy) => {
  await renderEditor('nas', dialog);
  expect(screen.getByRole('dialog').getAttribute('closedby')).toBe('any');
  await fill(document.querySelector(selector), '3');
  expect(screen.getByRole('dialog').getAttribute('closedby')).toBe(closedBy);
});
