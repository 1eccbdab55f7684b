import { Minus, Pencil, Plus } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import type { PlanStep } from '#bundle/plan/plan.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { PlanDiagram } from './PlanDiagram.tsx';
import type { PackedPlan } from './planWorker.ts';
import { StepItem } from './StepItem.tsx';
import { MAX_LISTED, joinFirstNames } from '#core/rules/formatNames.ts';

/** The steps of a plan beside the diagram of its changes. `children` follow the steps. */
export function PlanReview({
  plan,
  design,
  children,
}: {
  readonly plan: PackedPlan;
  readonly design: Design;
  readonly children: ReactNode;
}) {
  const [selected, select] = useState<PlanStep>();
  const namesOf = (ids: readonly ElementId[]): string[] =>
    ids
      .flatMap((id) => design.elements[id] ?? [])
      .map(({ name, type }) => `${name} (${engine.catalog.get(type)?.label})`);
  const { addedIds, changedIds, removedNames } = plan.changes;
  return (
    <div className="grid items-start gap-4 lg:grid-cols-2">
      <div className="flex min-w-0 flex-col gap-2 lg:sticky lg:top-0 lg:order-last">
        <PlanDiagram design={design} plan={plan} step={selected} />
        <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 gap-y-0.5">
          <Names icon={<Plus size={13} className="text-good" />} term="Added" names={namesOf(addedIds)} />
          <Names icon={<Pencil size={13} className="text-warn" />} term="Changed" names={namesOf(changedIds)} />
          <Names icon={<Minus size={13} className="text-bad" />} term="Removed" names={removedNames} />
          <Names term="Selected step" names={namesOf(selected?.elementIds ?? [])} />
        </dl>
      </div>
      <div className="flex min-w-0 flex-col gap-3">
        <ol aria-label="Steps" className="flex flex-col gap-2">
          {plan.steps.map((step, at) => (
            <StepItem
              key={at}
              step={step}
              number={at + 1}
              isSelected={step === selected}
              onToggle={() => select(step === selected ? undefined : step)}
            />
          ))}
        </ol>
        {children}
      </div>
    </div>
  );
}

function Names({
  icon,
  term,
  names,
}: {
  readonly icon?: ReactNode;
  readonly term: string;
  readonly names: readonly string[];
}) {
  if (names.length === 0) return null;
  return (
    <>
      <dt className="flex items-center gap-1.5 self-start text-muted">
        {icon}
        {term}
      </dt>
      <dd className="break-words">{joinFirstNames(names, MAX_LISTED)}</dd>
    </>
  );
}
