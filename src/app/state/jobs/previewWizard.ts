import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { diffFindings } from '#core/rules/diffFindings.ts';
import { engine } from '#engine/engine.ts';
import { newId } from '#platform/newId.ts';
import { wizards } from '#templates/wizards/index.ts';
import { wizardVerdict, type WizardRequest } from '#templates/wizards/wizard.ts';
import { countFindings } from '../findings/countFindings.ts';
import { formatTypes } from '../../ui/formatTypes.ts';
import { SEVERITIES, SEVERITY } from '../../ui/severity.ts';

/** The design after a wizard. `only` has the added elements, if there are others. */
export interface Picture {
  readonly design: Design;
  readonly only: readonly ElementId[] | undefined;
}

/** A summary of what a wizard would add to the open design, or why it fails and which parameter is the cause. */
export type Preview =
  | { readonly ok: true; readonly text: string; readonly findings: string; readonly picture: Picture }
  | { readonly ok: false; readonly text: string; readonly parameter: string | undefined };

interface WantedWizard extends Pick<WizardRequest, 'values'> {
  readonly design: Design;
  readonly wizardId: string;
}

/** Tries a wizard on a design. */
export function previewWizard({ design, wizardId, values }: WantedWizard): Preview {
  const wizard = wizards.find(({ id }) => id === wizardId) ?? wizards[0];
  const verdict = wizardVerdict(engine, design, { wizard, values });
  if (!verdict.ok) return { ok: false, text: verdict.why, parameter: verdict.parameter };
  const after = verdict.edit(design, newId);
  const added = engine.analyze(after).index.elements.filter(({ id }) => !Object.hasOwn(design.elements, id));
  const { come } = diffFindings(engine.analyze(design).findings, engine.analyze(after).findings);
  const counts = countFindings(come);
  const words = SEVERITIES.flatMap((severity) => {
    const { one, many } = SEVERITY[severity];
    const count = counts[severity];
    return count === 0 ? [] : [`${count} ${count === 1 ? one : many}`];
  });
  const titles = new Set(come.filter(({ severity }) => severity !== 'info').map(({ title }) => ` ${title}.`));
  return {
    ok: true,
    picture: { design: after, only: Object.keys(design.elements).length > 0 ? added.map(({ id }) => id) : undefined },
    text: `Adds ${formatTypes(added)}.`,
    findings:
      words.length === 0 ? 'Introduces no new findings.' : `Introduces ${words.join(', ')}.${[...titles].join('')}`,
  };
}
