import type { ElementId } from '#core/model/element.ts';
import { openTargets, type Place, type TargetList } from '../state/elementUi.ts';
import { applyVerdict, currentDesign, select, useEditor } from '../state/store.ts';
import { applyAddition, applyLink } from './applyAddition.ts';
import { findTargets, type Target } from './findTargets.ts';
import { focusNewElement } from './focusNewElement.ts';
import { moveTogether } from './moveTogether.ts';

/** Performs the target list's action on the chosen target. */
export function pickTarget({ elementId, purpose, place }: TargetList, { verdict, targetId }: Target): void {
  if (purpose === 'add') {
    if (applyAddition(verdict)) focusNewElement(elementId, place);
  } else if (purpose === 'follow' || purpose === 'surround') {
    if (targetId === undefined || (purpose === 'surround' && !applyVerdict(verdict))) return;
    select([targetId]);
    focusNewElement(undefined, place);
  } else if (purpose !== 'move') applyLink(verdict, elementId);
  else {
    const others = otherSelected(elementId);
    const together = moveTogether(currentDesign(), verdict, [elementId, ...others], targetId);
    if (applyVerdict(together)) select([elementId, ...others]);
  }
}

/** Jumps to the element's only link target, or lists the targets if there are several. */
export function followLink(elementId: ElementId, place: Place): void {
  const [only, second] = findTargets(currentDesign(), elementId, 'follow');
  if (only && !second) pickTarget({ elementId, purpose: 'follow', place }, only);
  else openTargets(elementId, 'follow', place);
}

export function otherSelected(elementId: ElementId): readonly ElementId[] {
  const { selection } = useEditor.getState();
  return selection.includes(elementId) ? selection.filter((id) => id !== elementId) : [];
}
