import { FlaskConical } from 'lucide-react';
import type { MouseEvent } from 'react';
import type { FieldPlace } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import { formatExampleCount } from '#core/model/exampleValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { confirmValues } from '../../commands/confirmValues.ts';
import { editField } from '../../commands/editField.ts';
import { closeDialog, openDialog } from '../../state/shellState.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { useHostTable } from './useHostTable.ts';

/** The example values that a bundle of the design would contain. Each one opens its cell in the host table, or else its field. */
export function ExampleValueList({ design }: { readonly design: Design }) {
  const { examples, table } = useHostTable(design);
  const isViewer = useEditor((state) => state.readOnly === 'viewer');
  if (examples.length === 0) return null;
  const columnOf = ({ cells }: (typeof examples)[number]): number => cells[0]?.columnIndex ?? table.columns.length;
  const groups = groupBy(
    examples.toSorted((a, b) => columnOf(a) - columnOf(b)),
    ({ cells, label }) => cells[0]?.column.title ?? label,
  );
  const confirm = (event: MouseEvent, places: readonly FieldPlace[]): void => {
    // The button disappears with its values.
    event.currentTarget.closest('dialog')?.focus();
    confirmValues(places);
  };
  return (
    <section aria-label="Example values" className="flex flex-col gap-2 rounded-lg bg-warn-soft p-3 text-sm">
      <div className="flex items-start gap-2">
        <FlaskConical aria-hidden="true" size={15} className="mt-0.5 shrink-0 text-warn" />
        <p className="flex-1">
          <strong className="font-semibold">The design still has {formatExampleCount(examples)}.</strong> Select a value
          to replace it, or confirm those that match your systems.
        </p>
        {!isViewer && (
          <Button size="small" className="shrink-0" onClick={(event) => confirm(event, examples)}>
            Confirm all
          </Button>
        )}
      </div>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] items-baseline gap-x-3 gap-y-1.5 max-sm:grid-cols-1">
        {[...groups].map(([title, values]) => (
          <div key={title} className="contents">
            <dt className="max-w-48 truncate text-xs font-medium">{title}</dt>
            <dd className="flex flex-wrap gap-1">
              {values.map(({ elementId, field, value, owner, cells: [cell] }) => (
                <button
                  key={`${elementId} ${field}`}
                  type="button"
                  title={cell?.row.title ?? owner}
                  aria-label={`${value} (${cell?.row.title ?? owner}, ${title})`}
                  onClick={() => {
                    if (cell) return openDialog({ name: 'hosts', cellKey: cell.key });
                    closeDialog();
                    editField(elementId, field);
                  }}
                  className="min-h-6 rounded border border-line bg-surface px-1.5 text-left font-mono text-xs break-all hover:bg-hover max-lg:min-h-9"
                >
                  {value}
                </button>
              ))}
              {!isViewer && (
                <Button
                  look="word"
                  size="small"
                  className="ml-auto"
                  aria-label={`Confirm: ${title}`}
                  onClick={(event) => confirm(event, values)}
                >
                  Confirm
                </Button>
              )}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
