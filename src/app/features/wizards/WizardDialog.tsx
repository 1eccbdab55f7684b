import { CircleAlert, Plus } from 'lucide-react';
import { useMemo, useRef, useState, type FormEvent } from 'react';
import { engine } from '#engine/engine.ts';
import { newId } from '#platform/newId.ts';
import { wizards } from '#templates/wizards/index.ts';
import { wizardVerdict, type Wizard, type WizardRequest } from '#templates/wizards/wizard.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { WorkProgress } from '../../components/WorkProgress.tsx';
import type { Picture, Preview } from '../../state/jobs/previewWizard.ts';
import { blankDesign } from '#engine/blankDesign.ts';
import { applyVerdict, currentDesign, select, useEditor } from '../../state/store.ts';
import { withDefaultLook } from '../../state/defaultLook.ts';
import { replaceInChosenStyle } from '../../state/diagramStyle.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { testIds } from '../../ui/testIds.ts';
import { DiagramPreview } from '../diagram/DiagramPreview.tsx';
import { usePreview } from './usePreview.ts';
import { WizardChoice } from './WizardChoice.tsx';
import { parameterId, WizardFields } from './WizardFields.tsx';

const TARGETS = {
  'new design': { title: 'Create a design', verb: 'Create', run: createWithWizard },
  'open design': { title: 'Insert into this design', verb: 'Insert', run: insertWizard },
} as const;

/** Builds a deployment from a few parameters, with a picture of what it adds. */
export function WizardDialog({
  target,
  onClose,
}: {
  readonly target: keyof typeof TARGETS;
  readonly onClose: () => void;
}) {
  const { title, verb, run } = TARGETS[target];
  const [blank] = useState(() => withDefaultLook(blankDesign()));
  const design = useEditor((state) => (target === 'new design' ? blank : state.history.present));
  const [wizard, setWizard] = useState<Wizard>(wizards[0]);
  // The fields of a type stay mounted while another is chosen, so that they also keep text that they have rejected.
  const [visited, setVisited] = useState<ReadonlySet<Wizard>>(new Set([wizard]));
  const choose = (chosen: Wizard): void => {
    setWizard(chosen);
    setVisited(new Set([...visited, chosen]));
  };
  const [values, setValues] = useState<Readonly<Record<string, WizardRequest['values']>>>({});
  const wanted = useMemo((): WizardRequest => ({ wizard, values: values[wizard.id] ?? {} }), [wizard, values]);
  const live = usePreview(design, wanted);
  const preview = live.output;
  // While a value is invalid, the last picture stays.
  const [picture, setPicture] = useState<Picture>();
  if (preview?.ok && preview.picture !== picture) setPicture(preview.picture);
  const fields = useRef<HTMLDivElement>(null);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const wrong = [...(fields.current?.querySelectorAll<HTMLElement>('[aria-invalid="true"]') ?? [])];
    // The preview can lag behind, so its invalid parameter may have been corrected. Validate again.
    const previewErrorId = preview?.ok === false ? parameterId(wizard, preview.parameter ?? '') : undefined;
    const unread = wrong.find(({ id }) => id !== previewErrorId);
    const verdict = wizardVerdict(engine, design, wanted);
    if (unread) unread.focus();
    // The preview shows the reason. A notice would stay after the value has been corrected.
    else if (!verdict.ok) document.getElementById(parameterId(wizard, verdict.parameter ?? ''))?.focus();
    else if (run(wanted)) onClose();
  };
  return (
    <Dialog title={title} wide="table" isSteady onClose={onClose}>
      <form onSubmit={submit} data-test={testIds.insert} className="@container flex flex-col gap-4">
        <div className="grid gap-4 @xl:grid-cols-[15rem_minmax(0,1fr)] @4xl:grid-cols-[14rem_minmax(0,1fr)_minmax(0,0.7fr)]">
          <fieldset className="flex flex-col gap-1">
            <legend className="sr-only">Deployment type</legend>
            {wizards.map((each) => (
              <WizardChoice
                key={each.id}
                title={each.title}
                summary={each.summary}
                isChosen={each === wizard}
                onChoose={() => choose(each)}
              />
            ))}
          </fieldset>
          {[...visited].map((each) => (
            <div
              key={each.id}
              ref={each === wizard ? fields : undefined}
              hidden={each !== wizard}
              className="@container"
            >
              <WizardFields
                wanted={{ wizard: each, values: values[each.id] ?? {} }}
                preview={preview}
                onChoose={(name, value) =>
                  setValues((all) => ({ ...all, [each.id]: { ...all[each.id], [name]: value } }))
                }
              />
            </div>
          ))}
          <div className="flex flex-col gap-2 self-start @xl:max-@4xl:col-span-2 @4xl:sticky @4xl:top-0">
            {picture && <DiagramPreview {...picture} />}
            {preview && <WizardPreview preview={preview} />}
            <WorkProgress live={live} label="Checking" what="The preview" />
          </div>
        </div>
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" look="accent">
            {verb}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

/** Shows what the wizard would add and the findings that result, or why it cannot be applied. */
function WizardPreview({ preview }: { readonly preview: Preview }) {
  const Icon = preview.ok ? Plus : CircleAlert;
  return (
    <div
      role="status"
      className={`flex items-start gap-2 rounded-lg px-3 py-2 text-sm ${preview.ok ? 'bg-sunken' : 'bg-bad-soft text-bad'}`}
    >
      <Icon aria-hidden="true" size={15} className={`mt-0.5 shrink-0 ${preview.ok ? 'text-good' : ''}`} />
      <div className="min-w-0">
        <p>{preview.text}</p>
        {preview.ok && <p className="text-muted">{preview.findings}</p>}
      </div>
    </div>
  );
}

/** Starts a new design from a wizard, as one undo step. The open design stays saved. True if the parameters were accepted. */
function createWithWizard(request: WizardRequest): boolean {
  const blank = withDefaultLook(blankDesign(request.wizard.title));
  const verdict = wizardVerdict(engine, blank, request);
  if (verdict.ok) replaceInChosenStyle(`Create ${request.wizard.title}`, verdict.edit(blank, newId));
  return verdict.ok;
}

/** Applies a wizard to the open design as one undo step, and selects the container that it added. True if it was applied. */
function insertWizard(wanted: WizardRequest): boolean {
  const before = currentDesign();
  if (!applyVerdict(wizardVerdict(engine, before, wanted))) return false;
  const tree = engine.nesting(currentDesign());
  const isNew = (id: string): boolean => !Object.hasOwn(before.elements, id);
  const outermost = Object.keys(currentDesign().elements).filter((id) => {
    const around = tree.containerOf(id);
    return isNew(id) && tree.node(id) !== undefined && (around === undefined || !isNew(around));
  });
  const containers = outermost.filter((id) => (tree.node(id)?.children.length ?? 0) > 0);
  select(containers.length > 0 ? containers : outermost);
  return true;
}
