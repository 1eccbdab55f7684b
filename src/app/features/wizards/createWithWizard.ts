import { engine } from '../../../engine/editorEngine.ts';
import { newId } from '../../../platform/newId.ts';
import { wizardVerdict, type WizardRequest } from '../../../templates/wizards/wizard.ts';
import { notify, replaceDesign } from '../../state/store.ts';

/** Starts a new design from a wizard, as one undo step. The open design stays saved. True if the parameters were accepted. */
export function createWithWizard(request: WizardRequest): boolean {
  const blank = engine.newDesign(request.wizard.title);
  const verdict = wizardVerdict(engine, blank, request);
  if (verdict.ok) replaceDesign(`Create ${request.wizard.title}`, verdict.edit(blank, newId));
  else notify(verdict.why, 'bad');
  return verdict.ok;
}
