import type { PlanStep } from '#bundle/plan/plan.ts';
import { describeOutage, IMPACTS } from './impacts.ts';

/** One step of a plan. Its title selects it, which highlights its elements in the diagram. */
export function StepItem({
  step,
  number,
  isSelected,
  onToggle,
}: {
  readonly step: PlanStep;
  readonly number: number;
  readonly isSelected: boolean;
  readonly onToggle: () => void;
}) {
  const { title, impact, explanation, hosts, outage, restarts, skipIf, commands, check, undo, undoNote } = step;
  const { icon: Icon, label, look } = IMPACTS[impact];
  return (
    <li
      className={`flex flex-col gap-1 rounded-lg border bg-surface px-3 py-2 ${isSelected ? 'border-accent ring-1 ring-accent' : 'border-line'}`}
    >
      <button
        type="button"
        aria-pressed={isSelected}
        title="Highlight in the diagram"
        onClick={onToggle}
        className="-mx-1.5 flex min-h-7 flex-wrap items-center gap-x-3 gap-y-1 rounded-md px-1.5 text-left hover:bg-hover"
      >
        <span className="min-w-0 flex-1 basis-48 font-semibold break-words">
          {number}. {title}
        </span>{' '}
        <span className={`flex items-center gap-1 rounded-full px-2 py-0.5 text-xs font-medium ${look}`}>
          <Icon aria-hidden="true" size={13} /> {label}
        </span>
      </button>
      {explanation !== undefined && <p className="break-words">{explanation}</p>}
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 empty:hidden">
        <Fact term="Hosts" text={hosts.join(', ')} />
        <Fact term="Outage" text={outage ? describeOutage(outage) : ''} />
        <Fact term="Stops or moves" text={restarts.join(', ')} />
      </dl>
      <details>
        <summary className="cursor-pointer py-1 text-muted">
          {step.diff === undefined ? 'Commands' : 'Changes'}, check and undo
        </summary>
        <dl className="flex flex-col gap-1">
          {skipIf !== undefined && <Shell term="Skipped if" lines={[skipIf]} otherwise="" />}
          <Shell term="Commands" lines={step.manualCommands ?? commands} otherwise="None. You carry out this step." />
          {step.diff !== undefined && <Shell term="Changes" lines={[step.diff]} otherwise="" />}
          <Shell term="Check" lines={check === undefined ? [] : [check]} otherwise="None." />
          <Shell term="Undo" lines={undo} otherwise={undoNote ?? 'None.'} />
        </dl>
      </details>
    </li>
  );
}

function Fact({ term, text }: { readonly term: string; readonly text: string }) {
  if (text === '') return null;
  return (
    <>
      <dt className="text-muted">{term}</dt>
      <dd className="break-words">{text}</dd>
    </>
  );
}

function Shell({
  term,
  lines,
  otherwise,
}: {
  readonly term: string;
  readonly lines: readonly string[];
  readonly otherwise: string;
}) {
  return (
    <>
      <dt className="text-xs font-semibold text-muted">{term}</dt>
      <dd>
        {lines.length === 0 ? (
          otherwise
        ) : (
          <pre className="rounded-md bg-sunken p-2 font-mono text-xs wrap-anywhere whitespace-pre-wrap">
            {lines.join('\n')}
          </pre>
        )}
      </dd>
    </>
  );
}
