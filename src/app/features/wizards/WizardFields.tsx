import { metadataOf } from '#core/model/field.ts';
import type { z } from '#core/schema.ts';
import type { Wizard, WizardRequest } from '#templates/wizards/wizard.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { FieldEditor } from '../inspector/FieldEditor.tsx';
import { FieldRow } from '../inspector/FieldRow.tsx';
import type { Preview } from '../../state/jobs/previewWizard.ts';

/** The parameters of a wizard, edited like the fields of an element. Unset parameters show their default. */
export function WizardFields({
  wanted: { wizard, values },
  preview,
  onChoose,
}: {
  readonly wanted: WizardRequest;
  /** An error in the preview is shown at the parameter that causes it. */
  readonly preview: Preview | undefined;
  readonly onChoose: (field: string, value: unknown) => void;
}) {
  const { index } = useAnalysis();
  const defaults = wizard.parameters.parse({});
  return (
    <div className="flex flex-col gap-2.5">
      {Object.entries(wizard.parameters.shape as Record<string, z.ZodType>).map(([name, schema]) => {
        const id = parameterId(wizard, name);
        const note = metadataOf(schema);
        return (
          <FieldRow key={name} id={id} label={note?.label ?? name} note={note}>
            <FieldEditor
              id={id}
              schema={schema}
              note={note}
              value={name in values ? values[name] : defaults[name]}
              index={index}
              selfId=""
              problem={preview?.ok !== false || preview.parameter !== name ? undefined : preview.text}
              describedBy={note?.help === undefined ? undefined : `${id}-note`}
              store={(value) => onChoose(name, value)}
            />
          </FieldRow>
        );
      })}
    </div>
  );
}

export function parameterId(wizard: Wizard, name: string): string {
  return `${wizard.id}-${name}`;
}
