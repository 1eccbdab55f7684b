import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ALL_TURNS, loadApp, PAGE_MOCKS, settle } from '#tests/support/appTab.ts';
import { startBrowser, turns } from '#tests/support/browserTabs.ts';
import { fakeStorage } from '#tests/support/fakeStorage.ts';

const DAY = 86_400_000;
const downloads = vi.hoisted(() => []);
vi.mock('#platform/files.ts', () => ({ downloadFile: (_name, text) => downloads.push(text) }));
for (const [path, module] of PAGE_MOCKS) vi.doMock(path, () => module);

let openPage;

/** A new tab. Each of its actions runs in its page, and ends once everything is saved. */
async function openTab() {
  vi.resetModules();
  const app = await loadApp(openPage(fakeStorage()));
  Object.assign(app, await app.run(() => import('../features/saved-designs/backUp.ts')));
  const act = async (name, ...args) => {
    const result = await app.run(() => app[name](...args));
    await settle();
    return result;
  };
  await settle();
  return {
    app,
    act,
    edit: (note) => act('commit', `Write ${note}`, (design) => ({ ...design, note })),
    list: async () => (await act('refreshDesignList'), app.useDesignList.getState()),
    notice: () => app.useEditor.getState().notice?.text,
    versions: async (id) => (await act('listVersions', id)).map(({ text, name }) => name ?? JSON.parse(text).note),
  };
}

/** A tab that has saved the design “Mail”, with the note “first”, and has then started a new design. */
async function savedMail() {
  const tab = await openTab();
  await tab.act('replaceDesign', 'Start', { ...tab.app.blankDesign('Mail'), note: 'first' });
  await tab.act('replaceDesign', 'New design', tab.app.blankDesign());
  const [card] = (await tab.list()).listed;
  return { tab, card, id: card.id };
}

/** Another tab, which opens “Mail”, changes its note to “second” and closes. */
async function editElsewhere() {
  const other = await openTab();
  await other.edit('second');
  other.app.end('closed');
}

const contents = ({ listed }) => listed.map(({ title, design }) => `${title}: ${design.note}`).toSorted();

beforeEach(() => {
  openPage = startBrowser({ hasLocks: true });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a design with only a title and a note stays when another is opened, also after Undo', async () => {
  const tab = await openTab();
  await tab.act('commit', 'Rename', (design) => ({ ...design, title: 'Idea', note: 'first' }));
  await tab.act('replaceDesign', 'Open link', { ...tab.app.blankDesign('Linked'), note: 'theirs' });
  await tab.act('undoStep');
  expect(contents(await tab.list())).toEqual(['Idea: first', 'Linked: theirs']);
});

test('a deleted design is restored in another visit, with its versions and baseline', async () => {
  const { tab, card, id } = await savedMail();
  await tab.act('nameVersion', id, (await tab.act('listVersions', id))[0], 'Deployed');
  await editElsewhere();
  await tab.act('deleteSaved', card);
  tab.app.end('closed');
  const next = await openTab();
  expect(next.app.currentDesign().title).toBe('Untitled design');
  expect(await next.list()).toMatchObject({ listed: [], trashed: [{ title: 'Mail' }] });
  await next.act('restoreSaved', card);
  await next.act('openSaved', id);
  expect(next.app.currentDesign().note).toBe('second');
  expect(await next.versions(id)).toEqual(['second', 'Deployed']);
  expect(next.app.useLastSave.getState().save).toMatchObject({ design: { note: 'first' }, since: '“Start”' });
});

test('the trash keeps a design for 30 days, and then erases it with its versions', async () => {
  const { tab, card, id } = await savedMail();
  await tab.act('deleteSaved', card);
  const [{ deletedAt }] = (await tab.list()).trashed;
  vi.setSystemTime(deletedAt + 30 * DAY - 1);
  expect((await tab.list()).trashed).toHaveLength(1);
  expect([(await tab.list()).trashed, await tab.versions(id)]).toEqual([[], []]);
});

test('an erased design is gone with its versions, but one that another tab has restored is not erased', async () => {
  const { tab, card, id } = await savedMail();
  await tab.act('deleteSaved', card);
  const [outdated] = (await tab.list()).trashed;
  await (await openTab()).act('restoreSaved', card);
  await tab.act('eraseSaved', outdated);
  expect([tab.notice(), contents(await tab.list())]).toEqual([expect.stringContaining('not erased'), ['Mail: first']]);
  await tab.act('deleteSaved', card);
  await tab.act('eraseSaved', (await tab.list()).trashed[0]);
  expect([await tab.list(), await tab.versions(id)]).toEqual([{ state: 'ready', listed: [], trashed: [] }, []]);
});

test.each([
  ['copySaved', ['Mail (copy): second', 'Mail: second']],
  ['renameSaved', ['Post: second']],
])('%s uses what another tab has stored since the list was read', async (action, expected) => {
  const { tab, card } = await savedMail();
  await editElsewhere();
  await tab.act(action, card, 'Post');
  expect(contents(await tab.list())).toEqual(expected);
});

test('a copy has the versions that a plan can start from', async () => {
  const { tab, card, id } = await savedMail();
  const [first] = await tab.act('listVersions', id);
  await tab.act('nameVersion', id, first, 'Deployed');
  await tab.act('addVersion', id, { ...first, at: first.at + 1, label: 'As imported', name: undefined }, 0);
  await editElsewhere();
  await tab.act('copySaved', card);
  const copy = (await tab.list()).listed.find((one) => one.id !== id);
  const versions = await tab.act('listVersions', copy.id);
  expect(versions.map(({ name, label }) => name ?? label)).toEqual(['As imported', 'Deployed']);
});

test.each(['openSaved', 'copySaved', 'renameSaved'])(
  '%s reports that another tab has deleted the design',
  async (action) => {
    const { tab, card, id } = await savedMail();
    await (await openTab()).act('deleteSaved', card);
    await tab.act(action, action === 'openSaved' ? id : card, 'Post');
    expect(tab.app.useEditor.getState().notice).toMatchObject({
      mood: 'bad',
      text: expect.stringContaining('no longer'),
    });
    expect(tab.app.useDesignList.getState()).toMatchObject({ listed: [], trashed: [{ title: 'Mail' }] });
  },
);

test('a design that comes back by undo leaves the trash, and is edited without a conflict', async () => {
  const { tab, card } = await savedMail();
  await tab.act('deleteSaved', card);
  await tab.act('undoStep');
  expect((await tab.list()).trashed).toEqual([]);
  await tab.edit('second');
  expect(contents(await tab.list())).toEqual(['Mail: second']);
});

test('a design that this page has restored is edited without a conflict', async () => {
  const { tab, card } = await savedMail();
  for (const action of ['deleteSaved', 'restoreSaved', 'undoStep']) await tab.act(action, card);
  await tab.edit('second');
  expect(contents(await tab.list())).toEqual(['Mail: second']);
});

test('a tab that follows a design closes it when it is deleted', async () => {
  const { tab, card, id } = await savedMail();
  await tab.act('openSaved', id);
  const follower = await openTab();
  await tab.act('deleteSaved', card);
  expect(follower.notice()).toBe('“Mail” was moved to the trash in another tab.');
  expect(await follower.list()).toMatchObject({ listed: [], trashed: [{ id }] });
});

test('with full storage, Delete offers to erase the design', async () => {
  const { tab, card, id } = await savedMail();
  await tab.act('openSaved', id);
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('There is no room.', 'QuotaExceededError');
  });
  await tab.edit('unsaved');
  await tab.act('deleteSaved', card);
  const { dialog } = tab.app.useShell.getState();
  expect(dialog).toMatchObject({ name: 'erase', saved: { id } });
  await tab.act('eraseSaved', dialog.saved);
  put.mockRestore();
  expect([await tab.list(), tab.app.useSaving.getState().phase]).toMatchObject([{ listed: [], trashed: [] }, 'saved']);
});

test('without Web Locks, the last edits of two closed tabs are both there', async () => {
  openPage = startBrowser({ hasLocks: false });
  const { tab, id } = await savedMail();
  await tab.act('openSaved', id);
  const other = await openTab();
  for (const [note, { app }] of Object.entries({ one: tab, two: other })) {
    vi.advanceTimersByTime(1);
    app.run(() => app.commit('Edit', (design) => ({ ...design, note })));
    app.end('closed');
  }
  expect(contents(await (await openTab()).list())).toEqual(['Mail (recovered): one', 'Mail: two']);
});

test('a tab that takes over does not bring back an edit that the other has undone', async () => {
  const { tab, id } = await savedMail();
  await tab.act('openSaved', id);
  tab.app.run(() => tab.app.commit('Edit', (design) => ({ ...design, note: 'undone' })));
  vi.resetModules();
  const follower = await loadApp(openPage(fakeStorage()));
  await turns(ALL_TURNS);
  expect([follower.useEditor.getState().readOnly, follower.currentDesign().note]).toEqual(['other tab', 'undone']);
  await tab.act('undoStep');
  tab.app.end('closed');
  await settle();
  expect([follower.useEditor.getState().readOnly, follower.currentDesign().note]).toEqual([false, 'first']);
});

test.each([
  ['a pause', async () => vi.advanceTimersByTime(60_000)],
  ['saving to a file', (tab) => tab.act('saveAsVersion')],
  [
    'another design',
    async (tab) => {
      await tab.act('replaceDesign', 'New design', tab.app.blankDesign());
      await tab.act('undoStep');
    },
  ],
])('the state before %s becomes a version, and the edits that led to it do not', async (_stop, stop) => {
  const { tab, id } = await savedMail();
  await tab.act('openSaved', id);
  await tab.edit('passing');
  await tab.edit('at rest');
  await stop(tab);
  await tab.edit('later');
  expect((await tab.versions(id)).filter((note) => note !== 'later')).toEqual(['at rest', 'first']);
});

test.each(['closed', 'killed'])(
  'the last state of a %s page becomes a version in the tab that takes over',
  async (how) => {
    const { tab, id } = await savedMail();
    await tab.act('openSaved', id);
    const follower = await openTab();
    tab.app.run(() => tab.app.commit('Edit', (design) => ({ ...design, note: 'at rest' })));
    tab.app.end(how);
    await settle();
    await follower.edit('later');
    expect(await follower.versions(id)).toEqual(['at rest', 'first']);
  },
);

test('a backup has what is stored now, and restores a named version, also to a design that is already there', async () => {
  const { tab, id } = await savedMail();
  const [first] = await tab.act('listVersions', id);
  await tab.act('nameVersion', id, first, 'Deployed');
  await editElsewhere();
  await tab.act('backUpEverything');
  const file = downloads.at(-1);
  await tab.act('nameVersion', id, first, '');
  await tab.act('restoreBackup', file, 'backup.json');
  expect(await tab.versions(id)).toEqual(['Deployed']);

  openPage = startBrowser({ hasLocks: true });
  const empty = await openTab();
  await empty.act('restoreBackup', file, 'backup.json');
  const list = await empty.list();
  expect([contents(list), await empty.versions(list.listed[0].id)]).toEqual([['Mail: second'], ['Deployed']]);
});

test('another design is saved once, and gets a number if its title is taken', async () => {
  const { tab } = await savedMail();
  const other = { ...tab.app.blankDesign('Mail'), note: 'other' };
  expect([await tab.act('saveAnother', other), await tab.act('saveAnother', other)]).toEqual(['Mail (2)', 'Mail (2)']);
  expect(contents(await tab.list())).toEqual(['Mail (2): other', 'Mail: first']);
});
