import { putElements, type Edit } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { withExamples } from '#core/edits/valueOrigins.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldShape } from '#core/model/fieldShape.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { Finding } from '#core/rules/rule.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import type { z } from '#core/schema.ts';
import { BuildError, createBuilder, type Builder, type DesignEditor } from '../builder.ts';

/** Adds a deployment to a design, based on a few parameters. */
export interface Wizard<S extends z.ZodObject = z.ZodObject> {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  /** The schema of the parameters, with inspector metadata. Omitted parameters get their defaults. */
  readonly parameters: S;
  /** Builds the deployment with the same edits that a user would make. `values` have been validated by `parameters`. */
  build(builder: Builder, values: z.output<S>): void;
}

/** Declares a wizard, and infers the argument type of `build` from its parameters. */
export function defineWizard<S extends z.ZodObject>(wizard: Wizard<S>): Wizard {
  return { ...wizard, build: (builder, values) => wizard.build(builder, wizard.parameters.parse(values)) };
}

/** A verdict whose refusal may name the parameter that has to change. */
export type WizardVerdict = Verdict & { readonly parameter?: string | undefined };

/** An editor that also runs the rules. */
export interface CheckingEditor extends DesignEditor {
  analyze(design: Design): { readonly findings: readonly Finding[] };
}

/**
 * The edit that applies a wizard to a design, or why it cannot be applied. `values` are validated here. A typed text or size is refused with the
 * error that the inspector would show for it.
 */
export function wizardVerdict(
  editor: CheckingEditor,
  design: Design,
  { wizard, values }: WizardRequest,
): WizardVerdict {
  const read = wizard.parameters.safeParse(values);
  if (!read.success) {
    const [issue] = read.error.issues;
    return refuse(`${issue?.path.join(', ') ?? 'Value'}: ${issue?.message ?? 'invalid value'}.`);
  }
  const defaults = wizard.parameters.parse({});
  const typed = Object.keys(read.data).filter((name) => !isSameValue(read.data[name], defaults[name]));
  const typedValues = new Set(typed.flatMap((name) => read.data[name]));
  const editWith =
    (chosen: WizardRequest['values']): Edit =>
    (start, newId) => {
      const builder = createBuilder(editor, start, newId);
      wizard.build(builder, chosen);
      const added = changedElements(start.elements, builder.design.elements).added.filter(
        ({ id }) => !start.elements[id],
      );
      return putElements(
        builder.design,
        added.map((element) => withExamples(editor.catalog, element, (value) => !typedValues.has(value))),
      );
    };
  const tryWith = (chosen: WizardRequest['values']): Design | BuildError => {
    try {
      return editWith(chosen)(design, sequentialIds(design.elements));
    } catch (error) {
      if (error instanceof BuildError) return error;
      throw error;
    }
  };
  const built = tryWith(read.data);
  if (built instanceof BuildError) return { ...refuse(built.message), parameter: built.parameter };
  const errorsIn = (one: Design): readonly Finding[] => editor.analyze(one).findings.filter(isBlocking);
  for (const parameter of typed.filter((name) => isFreeInput(wizard.parameters.shape[name]))) {
    const errors = errorsIn(built).filter(({ elementId }) => !Object.hasOwn(design.elements, elementId));
    if (errors.length === 0) break;
    // A parameter causes the errors that its default avoids.
    const usual = tryWith({ ...read.data, [parameter]: defaults[parameter] });
    const keyOf = ({ ruleId, elementId }: Finding): string => `${ruleId} ${elementId}`;
    const others = new Set(usual instanceof BuildError ? [] : errorsIn(usual).map(keyOf));
    const caused = errors.filter((error) => !others.has(keyOf(error)));
    const typedIn = ({ elementId, field = '' }: Finding): unknown =>
      built.elements[elementId] && fieldValue(built.elements[elementId], field);
    const error =
      caused.find((one) => [read.data[parameter]].flat().includes(typedIn(one))) ??
      (usual instanceof BuildError ? undefined : caused[0]);
    if (error) return { ...refuse(error.message), parameter };
  }
  return allow(`Insert ${wizard.title}`, editWith(read.data));
}

/** True for a parameter that is typed rather than chosen or counted. */
function isFreeInput(schema: z.ZodType): boolean {
  return fieldShape(schema)?.kind.startsWith('text') === true || metadataOf(schema)?.unit === 'bytes';
}

/** A wizard and its parameter values. */
export interface WizardRequest {
  readonly wizard: Wizard;
  readonly values: Readonly<Record<string, unknown>>;
}
