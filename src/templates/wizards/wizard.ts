import { putElements, type NewId } from '#core/edits/edit.ts';
import { withExamples } from '#core/edits/valueOrigins.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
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

/** The edit that applies a wizard to a design, or why it cannot be applied. `values` are validated here. */
export function wizardVerdict(editor: DesignEditor, design: Design, { wizard, values }: WizardRequest): WizardVerdict {
  const read = wizard.parameters.safeParse(values);
  if (!read.success) {
    const [issue] = read.error.issues;
    return refuse(`${issue?.path.join(', ') ?? 'Value'}: ${issue?.message ?? 'invalid value'}.`);
  }
  const defaults = wizard.parameters.parse({});
  const typed = new Set(
    Object.entries(read.data).flatMap(([name, value]) => (isSameValue(value, defaults[name]) ? [] : value)),
  );
  const build = (start: Design, newId: NewId): Design => {
    const builder = createBuilder(editor, start, newId);
    wizard.build(builder, read.data);
    const added = changedElements(start.elements, builder.design.elements).added.filter(
      ({ id }) => !start.elements[id],
    );
    return putElements(
      builder.design,
      added.map((element) => withExamples(editor.catalog, element, (value) => !typed.has(value))),
    );
  };
  try {
    let count = 0;
    build(design, (type) => `${type}-trial-${(count += 1)}`);
  } catch (error) {
    if (error instanceof BuildError) return { ...refuse(error.message), parameter: error.parameter };
    throw error;
  }
  return allow(`Insert ${wizard.title}`, build);
}

/** A wizard and its parameter values. */
export interface WizardRequest {
  readonly wizard: Wizard;
  readonly values: Readonly<Record<string, unknown>>;
}
