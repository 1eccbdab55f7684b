import { engine } from '../../../engine/editorEngine.ts';
import { wizardVerdict, type WizardRequest } from '../../../templates/wizards/wizard.ts';
import { applyVerdict, currentDesign, select } from '../../state/store.ts';

/** Puts a stamp into the open design as one undo step, and selects what it stands in. True if it was put there. */
export function insertWizard(wanted: WizardRequest): boolean {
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
