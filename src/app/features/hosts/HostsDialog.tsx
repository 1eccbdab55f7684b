import { CircleDashed, Copy, FlaskConical, PackageCheck, Undo2 } from 'lucide-react';
import { useState, useRef, type ClipboardEvent } from 'react';
import { formatExampleCount } from '#core/model/exampleValue.ts';
import type { TableCell } from '#hosts/hostTable.ts';
import type { Entry } from '#hosts/planEntry.ts';
import { printHostTable } from '#hosts/printHostTable.ts';
import { decodeBlob } from '#platform/decodeFile.ts';
import { copyAndNotify } from '../../commands/copyAndNotify.ts';
import { openHostFile } from '../../commands/openHostFile.ts';
import {
  applyPending,
  discardPendingChanges,
  enterChanges,
  includeRows,
  usePendingChanges,
} from '../../commands/pendingHosts.ts';
import { readGivenFiles } from '../../commands/readGivenFiles.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { WorkProgress } from '../../components/WorkProgress.tsx';
import { openDialog } from '../../state/shellState.ts';
import { undoStep, useEditor, notify } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { HiddenFileInput } from '../../ui/HiddenFileInput.tsx';
import { testIds } from '../../ui/testIds.ts';
import { focusCell, verticalNeighbor } from './cellFocus.ts';
import { CellInput, type CellHandlers, type CellStatus } from './CellInput.tsx';
import { HostGrid } from './HostGrid.tsx';
import { PendingProblems, problemId } from './PendingProblems.tsx';
import { SheetReview } from './SheetReview.tsx';
import { useHostTable } from './useHostTable.ts';
import { usePendingPlan } from './usePendingPlan.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';

const EXAMPLE_HINT_ID = 'host-table-example';

/** Edits all hostnames, addresses and devices of the design in one table. `cellKey` is the cell that gets the focus. */
export function HostsDialog({
  cellKey,
  onClose,
}: {
  readonly cellKey: string | undefined;
  readonly onClose: () => void;
}) {
  const design = useEditor((state) => state.history.present);
  const [designAtOpen] = useState(design);
  const [followedKeys, setFollowedKeys] = useState<readonly string[]>([]);
  const pending = usePendingChanges();
  const isPending = pending.entry.length > 0;
  const { plan, work } = usePendingPlan(design, pending);
  const isPlanned = work === undefined || work.phase === 'ready';
  const { table, examples } = useHostTable(plan.design);
  const problemList = useRef<HTMLDivElement>(null);
  const fileInput = useRef<HTMLInputElement>(null);
  const initial = table.cells.find(({ key }) => key === cellKey) ?? table.cells[0];
  const followed = table.cells.filter(({ key }) => followedKeys.includes(key));
  const canUndo = isPending || design !== designAtOpen;

  const enter = (added: Entry[number]): void => setFollowedKeys(enterChanges(added) ?? []);
  const apply = (): void => {
    const keys = applyPending(plan);
    setFollowedKeys(keys ?? []);
    const cell = keys ? initial : plan.problems[0]?.cell;
    if (cell) focusCell(cell);
    problemList.current?.scrollIntoView({ block: 'nearest' });
  };
  const open = async (file: File): Promise<void> => {
    const files = await readGivenFiles([file]);
    if (files.ok && (await openHostFile(files.value))) return;
    const decoded = await decodeBlob(file);
    if (decoded.ok) enter({ text: decoded.value.text });
    else notify(`${file.name}: ${decoded.error} Save the sheet as CSV or .xlsx.`, 'bad');
  };
  const pasteSheet = (event: ClipboardEvent): void => {
    if (event.defaultPrevented || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    const [text, [file]] = [event.clipboardData.getData('text/plain'), event.clipboardData.files];
    if (file && text.trim() === '') void open(file);
    else enter({ text });
  };
  const handlers: CellHandlers = {
    onEnter: (cell, text) => enter(new Map([[cell.key, text]])),
    onPaste: (start, text) => enter({ text, start }),
    onMove: (cell, step) => focusCell(verticalNeighbor(table, cell, step) ?? cell),
    onUndo: () => {
      setFollowedKeys([]);
      discardPendingChanges();
      if (!isPending && canUndo) undoStep();
    },
  };
  /** Runs an action, then focuses a cell. Needed for buttons that are removed or disabled once clicked. */
  const thenFocus = (cell: TableCell | undefined, action: () => void): void => {
    action();
    if (cell) focusCell(cell);
  };

  const close = (): void => {
    if (isPending) notify('Your changes in Hosts are not applied yet. They are kept until you reload.', 'bad');
    onClose();
  };
  const invalidKeys = new Set(plan.problems.map(({ cell }) => cell.key));
  const exampleCells = new Set(examples.flatMap(({ cells }) => cells));
  const pendingTexts = new Map([...plan.changes, ...plan.followed.map(({ key, value }) => [key, value] as const)]);
  const statusOf = (cell: TableCell): CellStatus => {
    if (invalidKeys.has(cell.key)) return 'invalid';
    if (pendingTexts.has(cell.key) && (pendingTexts.get(cell.key) !== cell.value || !design.elements[cell.elementId]))
      return 'pending';
    if (cell.imported === 'unknown') return 'unknown';
    if (exampleCells.has(cell)) return 'example';
    return followedKeys.includes(cell.key) ? 'followed' : 'normal';
  };
  const renderCell = (cell: TableCell) => {
    const status = statusOf(cell);
    return (
      <CellInput
        cell={cell}
        text={pendingTexts.get(cell.key) ?? cell.value}
        status={status}
        describedBy={status === 'invalid' ? problemId(cell) : status === 'example' ? EXAMPLE_HINT_ID : undefined}
        hasInitialFocus={cell === initial && plan.reading?.needsReview !== true}
        handlers={handlers}
      />
    );
  };

  const sheetText = pending.entry.flatMap((part) => ('text' in part ? part.text : [])).at(-1);
  const isSkipping = plan.unplaced.some(({ line }) => line !== undefined);
  const problems = (
    <div ref={problemList}>
      <PendingProblems
        plan={plan}
        onEnter={(cell, text) => thenFocus(cell, () => handlers.onEnter(cell, text))}
        onSplit={() => thenFocus(initial, () => enter({ splitsNetworks: true }))}
        onLeaveOut={(lines) => thenFocus(initial, () => includeRows(lines, false))}
      />
    </div>
  );

  return (
    <Dialog title="Hosts and addresses" wide="table" isSteady onClose={close}>
      <div className="flex min-h-[calc(min(86vh,54rem)-5rem)] flex-col gap-3" onPaste={pasteSheet}>
        {plan.reading && problems}
        {plan.reading && <SheetReview key={sheetText} reading={plan.reading} plan={plan} />}
        {initial ? (
          <>
            <p className="text-sm text-muted">
              {plan.reading
                ? 'The hosts of the design with this sheet:'
                : 'Type in a cell, or paste rows from a spreadsheet, with or without a header row. Missing servers are added, and subnets follow pasted addresses.'}
            </p>
            <HostGrid table={table} isCompact={isPending} initialRow={initial.rowIndex} renderCell={renderCell} />
            <span id={EXAMPLE_HINT_ID} hidden>
              Example value
            </span>
            {!isPending && (
              <Summary
                unknownCount={table.cells.filter(({ imported }) => imported === 'unknown').length}
                examples={[...exampleCells]}
                otherCount={examples.filter(({ cells }) => cells.length === 0).length}
                followed={followed}
              />
            )}
          </>
        ) : plan.reading ? undefined : (
          <label className="flex flex-col gap-2 text-sm text-muted">
            This design has no hosts yet. Paste rows from a spreadsheet, with titles such as Hostname, Site, Rack,
            Client IP, Storage IP, Data disk and Size.
            <textarea
              data-autofocus
              rows={3}
              value=""
              onChange={() => undefined}
              placeholder="Paste here"
              className="rounded-lg border border-dashed border-line-strong bg-surface p-2"
            />
          </label>
        )}
        {isPending && isPlanned && !plan.reading && problems}
        <HiddenFileInput
          box={fileInput}
          label="List of hosts"
          mark={testIds.hostsInput}
          accept=".csv,.tsv,.txt,.md,.xlsx"
          onFile={(file) => void open(file)}
        />
        <DialogActions>
          {work && !isPlanned && (
            <div className="flex basis-full">
              <WorkProgress live={work} label="Reading the sheet" what="The preview" />
            </div>
          )}
          <Button onClick={() => fileInput.current?.click()}>Open a sheet…</Button>
          <Button
            disabled={!initial}
            onClick={() => void copyAndNotify(printHostTable(table, plan.changes), 'the table')}
          >
            <Copy aria-hidden="true" size={14} /> Copy table
          </Button>
          <Button className="sm:mr-auto" disabled={!canUndo} onClick={() => thenFocus(initial, handlers.onUndo)}>
            <Undo2 aria-hidden="true" size={14} /> Undo
          </Button>
          {isPending && <Button onClick={() => thenFocus(initial, discardPendingChanges)}>Discard changes</Button>}
          <Button onClick={close}>Done</Button>
          {isPending && (plan.reading?.needsReview === true || isSkipping || plan.problems.length === 0) ? (
            <Button key="apply" look="accent" data-autofocus disabled={!isPlanned} onClick={apply}>
              {isSkipping ? 'Skip values without a cell' : 'Apply changes'}
            </Button>
          ) : (
            <Button look="accent" disabled={isPending || !initial} onClick={() => openDialog({ name: 'bundle' })}>
              <PackageCheck aria-hidden="true" size={14} /> Download bundle…
            </Button>
          )}
        </DialogActions>
      </div>
    </Dialog>
  );
}

function Summary({
  unknownCount,
  examples,
  otherCount,
  followed,
}: {
  readonly unknownCount: number;
  readonly examples: readonly TableCell[];
  /** The number of example values that have no cell. */
  readonly otherCount: number;
  readonly followed: readonly TableCell[];
}) {
  const named = followed.map(({ row, value }) => `${row.title} to ${value}`);
  // Reserve the height, so that the buttons do not move when clicking one commits the focused cell.
  return (
    <div role="status" className="min-h-16 text-sm">
      {unknownCount > 0 && (
        <p className="flex items-center gap-1.5">
          <CircleDashed aria-hidden="true" size={14} className="shrink-0 text-warn" />
          {unknownCount === 1 ? '1 required value is' : `${unknownCount} required values are`} not in the imported
          files.
        </p>
      )}
      <p className="flex items-center gap-1.5">
        {examples.length > 0 && <FlaskConical aria-hidden="true" size={14} className="shrink-0 text-warn" />}
        {examples.length === 0 ? 'No example values' : formatExampleCount(examples)} left
        {otherCount > 0 ? ` in this table. The download dialog lists ${otherCount} more.` : '.'}
      </p>
      {followed.length > 0 && (
        <p className="mt-1 rounded bg-info-soft px-1.5">Also changed: {joinFirstNames(named)}.</p>
      )}
    </div>
  );
}
