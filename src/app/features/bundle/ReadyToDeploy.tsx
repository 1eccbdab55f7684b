import { CircleCheck, CircleDashed, CircleX, Wrench } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { waiveFinding } from '#core/edits/waive.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { UNKNOWN_VALUE_RULE, unknownFields } from '#core/model/unknownFields.ts';
import { fixesOf } from '#core/rules/fixDesign.ts';
import { formatTypedName } from '#core/rules/formatNames.ts';
import type { Finding, Fix } from '#core/rules/rule.ts';
import { engine } from '#engine/editorEngine.ts';
import { showFinding } from '../../commands/showFinding.ts';
import { withFindings } from '../../state/findings/checkedAnalysis.ts';
import { withFixPlan } from '../../commands/withFixPlan.ts';
import { keyOf } from '../../state/findings/findSameFinding.ts';
import { closeDialog, openDialog } from '../../state/shellState.ts';
import { currentDesign, commit } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { SchemaField } from '../inspector/SchemaField.tsx';
import { TargetOsField } from '../inspector/TargetOsField.tsx';
import { describeBlockers, type Blockers } from './useBlockers.ts';

/** The names of the fields that block the bundle, by element id. */
type Fields = ReadonlyMap<ElementId, readonly string[]>;

/** Every blocker of the bundle, each with its field or fix. */
export function ReadyToDeploy({ design, blockers }: { readonly design: Design; readonly blockers: Blockers }) {
  const { errors, needsTargetOs, refusal, count, warnings, isChecked, isReady } = blockers;
  const { index } = engine.analyze(design);
  // A field stops blocking after the first keystroke, so keep its row listed until the dialog closes.
  const [listed, setListed] = useState<Fields>(new Map());
  const [listsTargetOs, setListsTargetOs] = useState(false);
  const fields = withBlockingFields(listed, blockers, design);
  if (fields !== listed) setListed(fields);
  if (needsTargetOs && !listsTargetOs) setListsTargetOs(true);
  const status = count > 0 ? describeBlockers(count) : isReady ? 'Nothing blocks the bundle.' : 'Checking the design…';
  return (
    <section aria-label="Ready to deploy" className="flex flex-col gap-2">
      <p className="text-sm">
        <strong className="font-semibold">{count > 0 ? 'Not ready:' : isReady ? 'Ready to download:' : ''}</strong>{' '}
        <span role="status">{status}</span>
      </p>
      {isReady && warnings > 0 && (
        <p className="text-sm">
          The design has {warnings === 1 ? '1 open warning' : `${warnings} open warnings`}. Review the findings before
          you deploy, because a warning can mean that a service does not fail over.
        </p>
      )}
      <ul className="flex flex-col gap-1.5 empty:hidden">
        {listsTargetOs && (
          <Item state={needsTargetOs ? 'open' : 'done'} title="Target system">
            <TargetOsField design={design} />
          </Item>
        )}
        {[...fields].flatMap(([id, names]) => {
          const element = index.get(id);
          const problem = refusal?.elementId === id ? refusal.message : undefined;
          return element
            ? [
                <FieldsItem
                  key={id}
                  element={element}
                  names={names}
                  index={index}
                  problem={problem}
                  isOpen={errors.some(({ elementId, field = '' }) => elementId === id && names.includes(field))}
                />,
              ]
            : [];
        })}
        {refusal && !fields.has(refusal.elementId ?? '') && <Item state="error" title={refusal.message} />}
        {errors
          .filter(({ isMissingValue, field }) => !isMissingValue || field === undefined)
          .map((finding) => (
            <ErrorItem
              key={`${finding.ruleId} ${finding.elementId} ${finding.message}`}
              finding={finding}
              canFix={isChecked}
            />
          ))}
      </ul>
    </section>
  );
}

/** Adds the blocking fields to `listed`. Returns the same map if none is new. */
function withBlockingFields(listed: Fields, { errors, incomplete, refusal }: Blockers, design: Design): Fields {
  const blocking = [
    ...errors.flatMap(({ elementId, field, isMissingValue }) =>
      isMissingValue && field !== undefined ? [[elementId, field] as const] : [],
    ),
    ...incomplete.flatMap((element) => unknownFields(element, design).map((name) => [element.id, name] as const)),
    ...(refusal?.elementId !== undefined && refusal.field !== undefined
      ? [[refusal.elementId, refusal.field] as const]
      : []),
  ];
  const added = blocking.filter(([id, name]) => !listed.get(id)?.includes(name));
  if (added.length === 0) return listed;
  const all = new Map(listed);
  for (const [id, name] of added) all.set(id, [...(all.get(id) ?? []), name]);
  return all;
}

function FieldsItem({
  element,
  names,
  index,
  problem,
  isOpen,
}: {
  readonly element: ElementBase;
  readonly names: readonly string[];
  readonly index: DesignIndex;
  readonly problem: string | undefined;
  /** True while one of the fields is empty or invalid. */
  readonly isOpen: boolean;
}) {
  const type = index.catalog.get(element.type);
  const name = formatTypedName(element, index);
  const isUnknown = unknownFields(element, index.design).length > 0;
  const accept = (): void =>
    commit(
      `Accept the values of ${element.name}`,
      waiveFinding({ ruleId: UNKNOWN_VALUE_RULE, elementId: element.id }, 'Accepted before the deployment.'),
    );
  return (
    <Item
      state={problem === undefined ? (isUnknown || isOpen ? 'open' : 'done') : 'error'}
      title={name}
      action={
        isUnknown && (
          <Button size="small" aria-label={`Accept as shown: ${name}`} onClick={accept}>
            Accept as shown
          </Button>
        )
      }
    >
      {problem !== undefined && <p className="text-sm">{problem}</p>}
      {Object.entries(type?.fields ?? {})
        .filter(([field]) => names.includes(field))
        .map(([field, schema]) => (
          <SchemaField
            key={field}
            element={element}
            index={index}
            field={{ name: field, schema, note: metadataOf(schema) }}
            idPrefix="deploy-"
          />
        ))}
    </Item>
  );
}

/** An error that blocks the bundle. `canFix` is false while the finding may belong to the previous design. */
function ErrorItem({ finding, canFix }: { readonly finding: Finding; readonly canFix: boolean }) {
  const { elementName, message, remedy } = finding;
  const fixes = fixesOf(finding);
  const apply = (fix: Fix): void =>
    withFindings(({ design }, checking) =>
      withFixPlan(checking, { design, finding: keyOf(finding), at: fixes.indexOf(fix) }, (plan) => {
        if (plan?.before !== currentDesign()) return;
        const isSafe = plan.outages.length === 0 && plan.come.every(({ severity }) => severity === 'info');
        if (isSafe) commit(fix.label, () => plan.after);
        else openDialog({ name: 'fix', plan });
      }),
    );
  const show = (): void => {
    closeDialog();
    showFinding(finding);
  };
  return (
    <Item
      state={finding.isMissingValue ? 'open' : 'error'}
      title={elementName}
      action={
        <Button size="small" aria-label={`Show finding: ${message}`} onClick={show}>
          Show finding
        </Button>
      }
    >
      <p className="text-sm">
        {message} {fixes.length === 0 && remedy}
      </p>
      <div className="flex flex-wrap gap-1.5 empty:hidden">
        {fixes.map((fix) => (
          <Button key={fix.label} look="accent" size="small" disabled={!canFix} onClick={() => apply(fix)}>
            <Wrench aria-hidden="true" size={12} /> {fix.label}
          </Button>
        ))}
      </div>
    </Item>
  );
}

const STATES = {
  error: { icon: CircleX, label: 'error', color: 'text-bad' },
  open: { icon: CircleDashed, label: 'to do', color: 'text-warn' },
  done: { icon: CircleCheck, label: 'done', color: 'text-good' },
} as const;

function Item({
  state,
  title,
  action,
  children,
}: {
  readonly state: keyof typeof STATES;
  readonly title: string;
  readonly action?: ReactNode;
  readonly children?: ReactNode;
}) {
  const { icon: Icon, label, color } = STATES[state];
  return (
    <li className="flex flex-col gap-1.5 rounded-md border border-line px-2.5 py-2">
      <div className="flex min-h-6 items-center gap-2 text-sm">
        <Icon role="img" aria-label={label} size={15} className={`shrink-0 ${color}`} />
        <span className="min-w-0 flex-1 font-semibold break-words">{title}</span>
        {action}
      </div>
      {children}
    </li>
  );
}
