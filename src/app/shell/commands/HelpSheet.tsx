import { Fragment } from 'react';
import type { Command } from '../../commands/command.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { KeyCaps } from '../../ui/KeyCaps.tsx';
import { commands } from './commands.ts';

/** Keys and gestures that belong to the canvas, the outline and the diagram rather than to a command. */
const GESTURES: readonly (readonly [string, string])[] = [
  ['Click a palette item', 'Add an element in the best place; dragging chooses the place (a finger rests first)'],
  ['Drag a data disk onto another', 'Replicate a data disk'],
  ['Esc while dragging', 'Put everything back'],
  ['Double click on the empty canvas', 'See what can be added there'],
  ['Alt + drag', 'Leave a copy behind'],
  ['Arrow keys', 'Walk through canvas and outline; in the outline letters but L and M go to names'],
  ['Shift + arrow keys', 'Select several elements, one more with each step'],
  ['Right click, finger held', 'Menu of an element'],
  ['Space + drag, middle button', 'Pan'],
  ['One finger', 'Pan; an element that is selected moves along'],
  ['Ctrl + wheel, pinch', 'Zoom'],
  ['Arrow keys on a divider', 'Change the size of the panes beside it; a double click puts it back'],
  ['Drop a file anywhere', 'Open a design or a DOT graph'],
];

/** Keys of the list of findings. */
const FINDINGS: readonly (readonly [string, string])[] = [
  ['F8, Shift+F8', 'Next and previous of those shown, from anywhere'],
  ['Up, Down, Home, End', 'Walk through the list'],
  ['Left, Right', 'Close and open a group'],
  ['Enter', 'Go to the element'],
  ['F', 'Fix: shows what would change first'],
  ['W', 'Waive with a reason, or take the waiver back'],
  ['E', 'Explain: why it hurts, with sources'],
  ['Click a badge', 'Findings of that element'],
];

/** Keys of the files of the bundle. */
const FILES: readonly (readonly [string, string])[] = [
  ['Arrow keys', 'Walk through the tree, or from line to line'],
  ['Enter', 'Open a file; in its text, select what the line comes from'],
  ['M, Shift+M', 'Next and previous line of the selected elements, in all files'],
  ['/', 'Search all files'],
  ['F3, Shift+F3', 'Next and previous hit'],
];

/** Lists what can be done, and with which keys. */
export function HelpSheet({ onClose }: { readonly onClose: () => void }) {
  const groups = ['Edit', 'Selected element', 'Add', 'File', 'View', 'Help'] as const;
  return (
    <Dialog title="Keys and help" wide isText onClose={onClose}>
      <p className="mb-4 text-sm text-muted">
        Build the deployment on the left; the figure, the findings and the files on the right follow at once. Everything
        stays in this browser.
      </p>
      <div className="gap-x-8 sm:columns-2">
        {groups.map((group) => (
          <KeyTable key={group} title={group} rows={rowsOf(commands.filter((command) => command.group === group))} />
        ))}
        <KeyTable title="Canvas, outline, figure" rows={GESTURES} />
        <KeyTable title="List of findings" rows={FINDINGS} />
        <KeyTable title="Files of the bundle" rows={FILES} />
      </div>
    </Dialog>
  );
}

function rowsOf(some: readonly Command[]): [string, string][] {
  return some.filter((command) => command.keys.length > 0).map((command) => [command.keys.join(' or '), command.label]);
}

function KeyTable({ title, rows }: { readonly title: string; readonly rows: readonly (readonly [string, string])[] }) {
  return (
    <section className="mb-4 break-inside-avoid">
      <h3 className="mb-1 text-xs font-semibold text-muted">{title}</h3>
      {/* The keys stand right beside the longest of their meanings. */}
      <dl className="grid grid-cols-[fit-content(58%)_minmax(0,1fr)] gap-x-4 gap-y-1 text-sm">
        {rows.map(([keys, label]) => (
          <Fragment key={keys}>
            <dt>{label}</dt>
            <dd className="text-muted">
              <KeyCaps keys={keys} />
            </dd>
          </Fragment>
        ))}
      </dl>
    </section>
  );
}
