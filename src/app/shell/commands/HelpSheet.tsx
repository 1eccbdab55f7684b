import { Fragment } from 'react';
import type { Command } from '../../commands/command.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { KeyCaps } from '../../ui/KeyCaps.tsx';
import { labelKeys, offeredKeys } from '../../ui/keyLabels.ts';
import { commands } from './commands.ts';

/** Keys and gestures that belong to the diagram and the outline rather than to a command. */
const GESTURES: readonly (readonly [string, string])[] = [
  [
    'Click a palette item',
    'Add an element at the default location, or drag it to a location (touch and hold first on a touchscreen)',
  ],
  ['Drag a data disk onto another', 'Replicate a data disk'],
  ['Drag a top-level box', 'Change its order or row'],
  ['Up in the top row of the palette', 'Search the palette'],
  ['Esc while dragging', 'Cancel the drag'],
  ['Double-click the diagram background', 'Add a box'],
  ['Type, or double-click', 'Edit the text of the selected box or line'],
  ['Drag an end of the selected line', 'Attach it to another element'],
  ['Hold Alt while releasing a link', 'Draw a plain arrow'],
  ['Alt + drag', 'Drag a copy'],
  ['Arrow keys', 'Navigate the diagram and the outline. In the outline, letters jump to names'],
  ['Shift + arrow keys', 'Extend the selection by one element'],
  ['Right-click, touch and hold', 'Open the context menu'],
  ['Space + drag, middle button', 'Pan'],
  ['One finger', 'Pan, or move a selected element'],
  ['Ctrl + wheel, pinch', 'Zoom'],
  ['Arrow keys on a divider', 'Resize the adjacent panes. Double-click to reset'],
  ['Drop a file anywhere', 'Open a design or a DOT graph'],
];

/** Keys of the list of findings. */
const FINDINGS: readonly (readonly [string, string])[] = [
  ['Up, Down, Home, End', 'Navigate the list'],
  ['Left, Right', 'Collapse or expand a group'],
  ['Enter', 'Go to the element'],
  ['F', 'Preview and apply the fix'],
  ['W', 'Waive with a reason, or remove the waiver'],
  ['E', 'Explain the impact, with references'],
  ['Click a badge', 'Show the findings for that element'],
];

/** The keyboard shortcuts of the bundle's file view. */
const FILES: readonly (readonly [string, string])[] = [
  ['Arrow keys', 'Navigate the file tree or the lines of a file'],
  ['Enter', 'Open a file, or select the element that generated the current line'],
  ['M, Shift+M', 'Go to the next or previous line generated from the selected elements, in any file'],
  ['/', 'Search all files'],
  ['F3, Shift+F3', 'Go to the next or previous match'],
];

/** Lists the commands and their keyboard shortcuts. */
export function HelpSheet({ onClose }: { readonly onClose: () => void }) {
  const groups = ['Edit', 'Selected element', 'Add', 'File', 'View', 'Help'] as const;
  return (
    <Dialog title="Help and shortcuts" wide isText onClose={onClose}>
      <p className="mb-4 text-sm text-muted">
        Drag elements from the palette onto the diagram. The findings and files below it update immediately. All data
        stays in this browser. The{' '}
        <a href="docs/guide/contents.html" target="_blank" rel="noopener" className="underline">
          user guide
        </a>{' '}
        has a tutorial and the reference.
      </p>
      <div className="gap-x-8 sm:columns-2">
        {groups.map((group) => (
          <KeyTable key={group} title={group} rows={rowsOf(commands.filter((command) => command.group === group))} />
        ))}
        <KeyTable title="Diagram and outline" rows={GESTURES} />
        <KeyTable title="Findings list" rows={FINDINGS} />
        <KeyTable title="Bundle files" rows={FILES} />
      </div>
    </Dialog>
  );
}

function rowsOf(some: readonly Command[]): [string, string][] {
  return some
    .filter((command) => command.keys.length > 0)
    .map((command) => [offeredKeys(command.keys).join(' or '), command.label]);
}

function KeyTable({ title, rows }: { readonly title: string; readonly rows: readonly (readonly [string, string])[] }) {
  return (
    <section className="mb-4 break-inside-avoid">
      <h3 className="mb-1 text-xs font-semibold text-muted">{title}</h3>
      {/* The shortcut column starts right after the longest description. */}
      <dl className="grid grid-cols-[fit-content(58%)_minmax(0,1fr)] gap-x-4 gap-y-1 text-sm">
        {rows.map(([keys, label]) => (
          <Fragment key={keys}>
            <dt>{label}</dt>
            <dd className="text-muted">
              <KeyCaps keys={labelKeys(keys)} />
            </dd>
          </Fragment>
        ))}
      </dl>
    </section>
  );
}
