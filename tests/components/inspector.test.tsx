import { act, render, screen, waitFor, within } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { Notices } from '#app/components/Notices.tsx';
import { Inspector } from '#app/features/inspector/Inspector.tsx';
import { TopBar } from '#app/shell/TopBar.tsx';
import { useSaving } from '#app/state/saving.ts';
import { currentDesign, useEditor } from '#app/state/store.ts';
import { showCurrentState } from '#app/state/useShownState.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { bundleFiles } from '../integration/offline/validateBundle.ts';
import { currentFindings, field, fill, renderEditor, selectElements, user } from './renderEditor.tsx';

const fileText = (path) => bundleFiles(currentDesign()).find((file) => file.path === path).text;
const messageOf = async (rule) => (await currentFindings()).find(({ ruleId }) => ruleId === rule)?.message;

async function inspect(template, ...elements) {
  await renderEditor(template, <Inspector />);
  selectElements(...elements);
}

async function addRow(name) {
  const group = within(await screen.findByRole('group', { name }));
  await user.click(group.getByRole('button', { name: 'Add row' }));
  return group;
}

test('undo reverts a whole value in a field that stores each keystroke, and keeps the focus there', async () => {
  await renderEditor(
    'nas',
    <>
      <TopBar />
      <Inspector />
    </>,
  );
  act(() => useSaving.setState({ phase: 'saved' }));
  selectElements('Kolab Server 2');
  const [name, title] = [field('Name'), field('Design name')];
  const undo = '{Control>}z{/Control}';
  for (const [input, old] of [
    [name, 'Kolab Server 2'],
    [title, 'NAS'],
  ]) {
    await user.tripleClick(input);
    await user.keyboard('post1{Enter}0');
    expect(input.value).toBe('post10');
    for (const [keys, value] of [
      [undo, 'post1'],
      [undo, old],
      ['{Control>}y{/Control}', 'post1'],
      ['{Control>}{Shift>}Z{/Shift}{/Control}', 'post10'],
    ]) {
      await user.keyboard(keys);
      await waitFor(() => expect(input.value).toBe(value));
      expect(document.activeElement).toBe(input);
    }
  }
  await user.clear(name);
  expect(screen.getByRole('alert').textContent).toContain('The value was not saved.');
  await user.keyboard(undo);
  expect(name.value, 'what is not stored goes first').toBe('post10');
  const [list] = screen.getAllByRole('combobox');
  await user.type(list, undo);
  expect(title.value).toBe('post1');
  expect(document.activeElement).toBe(list);
});

test('services follow the new path of a mount, and addresses a new subnet', async () => {
  await inspect('drbd-single-primary', 'mount');
  const findings = await currentFindings();
  await fill(field('Mount point'), '/var/mail');
  render(<Notices />);
  await user.click(await screen.findByRole('button', { name: 'Show all' }));
  expect(useEditor.getState().notice.text).toMatch(
    /^Changed mount point of \S+ Changed the data directory of LDAP from/,
  );
  expect(screen.getByRole('list', { name: 'All changes' }).textContent).toContain(
    'Changed the data directory of IMAP from /srv/kolab/imap to /var/mail/imap',
  );
  selectElements('IMAP');
  expect(field('Data directory').value).toBe('/var/mail/imap');
  selectElements('client');
  await fill(field('Subnet'), '10.20.30.0/24');
  expect(printDesign(currentDesign())).toContain('"name": "10.20.30.31"');
  expect(await currentFindings()).toHaveLength(findings.length);
});

test('typed values are stored in their standard notation, and a conflicting prefix is kept', async () => {
  const type = async (label, text, stored) => {
    const input = field(label);
    await user.tripleClick(input);
    await user.keyboard(text);
    expect(input.value, 'what is being typed stays as it is').toBe(text);
    act(() => input.blur());
    await waitFor(() => expect(input.value).toBe(stored));
  };
  await inspect('nas', 'mount');
  await type('Mount point', '/srv//mail/', '/srv/mail');
  selectElements('filer');
  await type('Hostname', ' nas.example.org.', 'nas.example.org');
  const ip = field('IP address').value;
  await type('IP address', `${ip}/24`, ip);
  await type('IP address', `${ip}/16`, `${ip}/16`);
  expect(await messageOf('nas/address-malformed')).toContain('the prefix length /16, but its network is');
});

test('an extra DRBD option is entered, checked, and written to the resource file', async () => {
  await inspect('drbd-single-primary', 'drbd-resource');
  await user.click(screen.getByText(/^Advanced/));
  await screen.findByText(/Extra options are not simulated\./);
  const options = await addRow('Extra options');
  await user.selectOptions(options.getByLabelText(/Section/), 'disk');
  await fill(options.getByLabelText(/Name/), 'al extents');
  await fill(options.getByLabelText(/Value/), '6007');
  await screen.findByText(/"al extents" is not a valid name/);
  await fill(options.getByLabelText(/Name/), 'al-extents');
  expect(fileText('hosts/alice/etc/drbd.d/kolab.res')).toMatch(/al-extents +"6007"; # extra option, not simulated/);
});

test('a fence device is changed to SCSI reservations, and to an agent by name', async () => {
  await inspect('drbd-single-primary', 'fence_alice');
  await user.selectOptions(field('Fence agent'), 'fence_mpath');
  await screen.findByText(/has no shared disks to reserve/);
  await screen.findByText('Shared disks');
  await user.selectOptions(field('Fence agent'), 'other');
  await fill(field('Agent name'), 'fence_redfish');
  await screen.findByText(/does not set the parameter "username"/);
  expect(fileText('cluster/crm-commands.txt')).toContain('stonith:fence_redfish');
});

test('a service shows its default unit, which follows its software and instance, and takes an agent', async () => {
  const findUnit = (description) => screen.findByRole('textbox', { name: 'systemd unit', description });
  await inspect('nas', 'Database');
  await findUnit(/Default: mariadb\./);
  await user.selectOptions(field('Software'), 'postgresql');
  await findUnit(/Default: postgresql@17-main\./);
  await fill(field('Instance name'), '16-billing');
  await findUnit(/Default: postgresql@16-billing\./);
  await fill(field('OCF agent'), 'ocf:heartbeat:pgsql');
  await fill((await addRow('Agent parameters')).getByLabelText(/Name/), 'pg data');
  expect(await messageOf('common/resource-option-malformed')).toContain('"pg data" is not a valid name');
});

test('elements of several types share only their appearance', async () => {
  await inspect('nas', 'disk', 'mount');
  expect(document.body.textContent).toContain('To edit other properties together, select elements of the same type.');
});

test('a cluster that names no manager shows Pacemaker as the default', async () => {
  await inspect('nas', 'cluster');
  const { options, selectedIndex } = field('Cluster manager');
  expect(options[selectedIndex].textContent).toBe('Pacemaker (default)');
});

test('the automatic setting for identical clients is not stored', async () => {
  await inspect('drbd-single-primary');
  await user.selectOptions(field('Identical clients'), 'Separate');
  expect(printDesign(currentDesign())).toContain('"clients": "separate"');
  await user.selectOptions(field('Identical clients'), 'Automatic');
  expect(printDesign(currentDesign())).not.toContain('"clients":');
});

/** Collects every design that the editor holds from now on. Autosave, versions and undo steps are taken from these. */
function recordDesigns() {
  const texts = [];
  onTestFinished(useEditor.subscribe(() => texts.push(printDesign(currentDesign()))));
  return () => texts.join('\n');
}

test('a password that is typed into a text setting is never stored, and can be typed to its end', async () => {
  await inspect('drbd-single-primary', 'mount');
  const recorded = recordDesigns();
  await user.clear(field('Mount options'));
  for (const key of 'password=Qz9,noatime') {
    await user.keyboard(key);
    act(showCurrentState);
  }
  expect(field('Mount options').value).toBe('password=Qz9,noatime');
  await user.click(field('Note'));
  expect(field('Mount options').value).toBe('password=CHANGE_ME, noatime');
  expect(recorded()).toContain('CHANGE_ME');
  expect(recorded()).not.toContain('password=Q');
});

test('a password that is typed into a list is never stored, and other parameters stay', async () => {
  await inspect('drbd-single-primary', 'fence-device');
  const recorded = recordDesigns();
  for (const [name, value] of [
    ['power_wait', '4'],
    ['passwd', 'Hunter2Secret'],
  ]) {
    const group = await addRow('Agent parameters');
    act(showCurrentState);
    // Without its name, the value would be stored as ordinary text.
    await user.type(group.getAllByLabelText('Value').at(-1), value);
    await fill(group.getAllByLabelText('Name').at(-1), name);
    act(showCurrentState);
    await fill(group.getAllByLabelText('Value').at(-1), value);
    act(showCurrentState);
  }
  await user.keyboard('!');
  act(showCurrentState);
  const value = document.activeElement;
  expect(value.value).toBe('Hunter2Secret!');
  await user.click(field('Note'));
  expect(value.value).toMatch(/^CHANGE_ME_/);
  expect(recorded()).toContain('power_wait');
  expect(recorded()).not.toContain('Hunter2Secret');
  expect(currentDesign().elements['fence-alice'].parameters).toEqual([
    { name: 'power_wait', value: '4' },
    { name: 'passwd', value: expect.stringMatching(/^CHANGE_ME_\w*passwd/) },
  ]);
  await waitFor(() => expect(useEditor.getState().notice.text).toContain('You enter it on the hosts'));
});
