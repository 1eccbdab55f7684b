import { foldersOf } from './fileRows.ts';
import type { Hit, Search } from './searchFiles.ts';
import { createStore } from '../../ui/createStore.ts';

/** The UI state of the bundle view. It is not saved with the design. */
interface BundleView {
  /** The open file. Undefined means the first one. */
  readonly path: string | undefined;
  /** The current line, counted from 0. */
  readonly line: number;
  /** Incremented on each jump, so that the view scrolls even if the line is the same. */
  readonly jump: number;
  /** The folders that the user has expanded or collapsed. */
  readonly touched: ReadonlyMap<string, boolean>;
  readonly search: Search;
  /** The index of the current search hit. */
  readonly hit: number | undefined;
  /** Whether to show diffs instead of contents, and to list only changed files. */
  readonly showsChanges: boolean;
}

export const useBundleView = createStore<BundleView>(() => ({
  path: undefined,
  line: 0,
  jump: 0,
  touched: new Map(),
  search: { query: '', matchCase: false, wholeWord: false },
  hit: undefined,
  showsChanges: false,
}));

const get = useBundleView.getState;
const set = useBundleView.setState;

/** Shows a file from its beginning. */
export function openFile(path: string): void {
  if (get().path !== path) set({ path, line: 0, jump: get().jump + 1 });
}

/** Shows a line of a file, and the file in the tree. */
export function goToLine(path: string, line: number): void {
  const { touched, jump } = get();
  const folders = foldersOf(path).map((folder) => [folder, true] as const);
  set({ path, line, jump: jump + 1, touched: new Map([...touched, ...folders]), showsChanges: false });
}

export function openFolder(path: string, isOpen: boolean): void {
  set({ touched: new Map([...get().touched, [path, isOpen]]) });
}

/** Changes the query or the search options. */
export function searchFor(search: Partial<Search>): void {
  set({ search: { ...get().search, ...search }, hit: undefined });
}

/** Shows a search hit. The index wraps around. */
export function goToHit(hits: readonly Hit[], at: number): void {
  const place = (at + hits.length) % hits.length;
  const hit = hits[place];
  if (!hit) return;
  goToLine(hit.path, hit.line);
  set({ hit: place });
}

/** Goes to the next or previous hit. */
export function stepHit(hits: readonly Hit[], by: 1 | -1): void {
  const { hit } = get();
  goToHit(hits, hit === undefined ? (by === 1 ? 0 : -1) : hit + by);
}

/** Shows what has changed since the last save, or the files as they are. */
export function showChanges(showsChanges: boolean): void {
  set({ showsChanges });
}
