import type { LookChoice } from '#core/model/look.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { LoadProblem } from '#core/model/integrity.ts';
import type { Finding } from '#core/rules/rule.ts';
import type { ConfigImport } from '#engine/importConfig.ts';
import type { ImportChoice } from '#import/draft.ts';
import type { SavedDesign } from '#platform/persistence/savedDesign.ts';
import { createStore } from '../ui/createStore.ts';
import type { FixPlan } from './findings/planFix.ts';

export type DetailTab = 'inspector' | 'findings' | 'failure' | 'resilience' | 'dot' | 'files';
export type NarrowTab = 'diagram' | 'details';
/** The panels below the diagram. A maximized drawer hides the diagram. */
export type DrawerState = 'closed' | 'open' | 'maximized';

/** The open dialog and its arguments. Only one can be open. */
export type OpenDialog =
  | { readonly name: 'help' }
  | { readonly name: 'words' }
  /** `typed` holds the keys pressed while the command list was loading, and `isEntered` whether Enter followed. */
  | { readonly name: 'commands'; readonly typed?: string; readonly isEntered?: boolean }
  | { readonly name: 'export'; readonly at?: 'link' | 'more' }
  | { readonly name: 'document'; readonly prints?: boolean; readonly isHealthy?: boolean }
  | { readonly name: 'view'; readonly isNew: boolean }
  /** `given`: the look of a file that was opened. */
  | { readonly name: 'look'; readonly given?: LookChoice }
  | { readonly name: 'open' | 'paste' | 'import-config' }
  | { readonly name: 'diff' | 'compare' }
  | { readonly name: 'config-preview'; readonly source: string; readonly result: ConfigImport }
  | { readonly name: 'wizard'; readonly target: 'new design' | 'open design' }
  /** `cellKey`: the cell of the host table that gets the focus. */
  | { readonly name: 'hosts'; readonly cellKey?: string }
  | { readonly name: 'change-storage'; readonly elementId: ElementId }
  | { readonly name: 'bundle' }
  | { readonly name: 'versions' }
  | { readonly name: 'erase'; readonly saved: SavedDesign }
  | { readonly name: 'file-changed'; readonly handle: FileSystemFileHandle }
  /** `versionAt`: the time of the saved version that the plan starts from. The default is the imported version. */
  | { readonly name: 'plan'; readonly versionAt?: number }
  | { readonly name: 'waive'; readonly finding: Finding }
  | { readonly name: 'fix'; readonly plan: FixPlan }
  | { readonly name: 'problems'; readonly title: string; readonly problems: readonly LoadProblem[] }
  | { readonly name: 'import'; readonly source: string; readonly choices: readonly [ImportChoice, ...ImportChoice[]] }
  | { readonly name: 'lost'; readonly text: string; readonly id: string };

interface ShellState {
  /** The tab that was opened last. Narrow screens and the viewer show it. */
  readonly detailTab: DetailTab;
  /** The tab that was opened last in the drawer. Never the inspector, which has its own column on wide screens. */
  readonly drawerTab: Exclude<DetailTab, 'inspector'>;
  readonly drawer: DrawerState;
  readonly narrowTab: NarrowTab;
  /** Whether a phone shows the outline below the diagram. */
  readonly isOutlineOpen: boolean;
  readonly dialog: OpenDialog | undefined;
  /** True if the user has dismissed the start page for an empty diagram. */
  readonly startedEmpty: boolean;
  /** The elements of the design that was open when the start page was shown. The start page closes when they change. */
  readonly startOver: Design['elements'] | undefined;
}

/** The UI state of the shell, such as the open tab and dialog. It is not saved with the design. */
export const useShell = createStore<ShellState>(() => ({
  detailTab: 'inspector',
  drawerTab: 'findings',
  drawer: 'closed',
  narrowTab: 'diagram',
  isOutlineOpen: false,
  dialog: undefined,
  startedEmpty: false,
  startOver: undefined,
}));

/** Brings a tab to the front, on narrow screens too. */
export function showTab(detailTab: DetailTab): void {
  useShell.setState(({ drawer }) => ({
    detailTab,
    narrowTab: 'details',
    ...(detailTab !== 'inspector' && { drawerTab: detailTab, drawer: drawer === 'closed' ? 'open' : drawer }),
  }));
}

export function setDrawer(drawer: DrawerState): void {
  useShell.setState({ drawer });
}

/** Opens the drawer if it is closed, and closes it otherwise. */
export function toggleDrawer(): void {
  setDrawer(useShell.getState().drawer === 'closed' ? 'open' : 'closed');
}

/** Maximizes the drawer, or restores the diagram. */
export function toggleDrawerMaximized(): void {
  setDrawer(useShell.getState().drawer === 'maximized' ? 'open' : 'maximized');
}

/** Switches the pane that a narrow screen shows. */
export function showNarrowTab(narrowTab: NarrowTab): void {
  useShell.setState({ narrowTab });
}

/** Makes sure that the diagram or the outline is on the screen. */
export function showEditingPane(part: 'diagram' | 'outline'): void {
  useShell.setState(({ drawer }) => ({
    narrowTab: 'diagram',
    ...(part === 'outline' ? { isOutlineOpen: true } : { drawer: drawer === 'maximized' ? 'open' : drawer }),
  }));
}

/** Expands or collapses the outline on a phone. */
export function openOutline(isOutlineOpen: boolean): void {
  useShell.setState({ isOutlineOpen });
}

/** Opens a dialog, replacing any other. */
export function openDialog(dialog: OpenDialog): void {
  useShell.setState({ dialog });
}

export function closeDialog(): void {
  useShell.setState({ dialog: undefined });
}

/** With true, shows the editor with an empty design. With false, shows the start page again. */
export function startEmpty(startedEmpty: boolean): void {
  useShell.setState({ startedEmpty });
}

/** Shows the start page over the open design until another is chosen. Undefined returns to the design. */
export function showStart(over: Design['elements'] | undefined): void {
  useShell.setState({ startOver: over, startedEmpty: false });
}
