import { useState } from 'react';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { useEditor } from '../../state/store.ts';

/** The target of a control: the one that was last picked in it or selected elsewhere, or else the first. */
export function useTarget(targets: readonly ElementBase[]): readonly [ElementId | undefined, (id: ElementId) => void] {
  const selection = useEditor((state) => state.selection);
  const isTarget = (id: ElementId | undefined): boolean => targets.some((one) => one.id === id);
  const [pickedId, pick] = useState(selection[0]);
  const [seen, setSeen] = useState(selection);
  if (seen !== selection) {
    setSeen(selection);
    if (isTarget(selection[0])) pick(selection[0]);
  }
  return [isTarget(pickedId) ? pickedId : targets[0]?.id, pick];
}
