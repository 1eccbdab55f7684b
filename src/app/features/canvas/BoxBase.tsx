import { Handle, Position, useStore } from '@xyflow/react';
import type { ReactNode } from 'react';
import type { ElementId } from '../../../core/model/element.ts';
import { findingLabels } from '../../state/elementState.ts';
import { useElementUi } from '../../state/elementUi.ts';
import { findingsByBox, useFindingCount } from '../../state/findings/findingCounts.ts';
import { canvasTestId } from '../../ui/testIds.ts';
import type { BoxContent } from './canvasNodes.ts';
import { armLink } from './gestures/linking.ts';
import { useGestureStyle, type GestureStyle } from './gestures/useGestureStyle.ts';
import { hasCoarsePointer } from './hasCoarsePointer.ts';

/** What a finger is to meet, in pixels of the screen. */
const FINGER = 44;

/** The point at the right border from which links are drawn; a click arms it, and the next click on a box links. */
function LinkHandle({ id, isSelected }: { readonly id: ElementId; readonly isSelected: boolean }) {
  return (
    <Handle
      id="link"
      type="source"
      position={Position.Right}
      title="Drag to link, or click here and then click the target element"
      onClick={(event) => {
        event.stopPropagation();
        armLink(id);
      }}
      className="link-handle"
    >
      {isSelected && hasCoarsePointer() && <TouchTarget />}
    </Handle>
  );
}

/** Keeps its size on the screen at any zoom. */
function TouchTarget() {
  const size = useStore(({ transform: [, , zoom] }) => Math.ceil(FINGER / zoom));
  return <span className="link-reach" style={{ width: size, height: size }} />;
}

const LOOKS: Readonly<Record<NonNullable<GestureStyle>, string>> = {
  takes: 'outline-2 outline-dashed outline-offset-1 outline-good',
  'over-good': 'outline-3 outline-offset-1 outline-good',
  'over-bad': 'outline-3 outline-offset-1 outline-bad',
  dim: 'box-dim',
};

/** Classes for what is going on with a box: gesture, selection, drag. */
function boxStyle({
  look,
  selected,
  dragging,
}: {
  readonly look: GestureStyle;
  readonly selected: boolean;
  readonly dragging: boolean;
}): string {
  if (dragging) return 'shadow-raised outline-2 outline-accent opacity-90';
  if (look !== undefined) return LOOKS[look];
  return selected ? 'outline-2 outline-offset-1 outline-accent' : '';
}

/** What all boxes have in common: focus, name for screen readers, selection and the handle to link it. */
export function BoxBase({
  data,
  selected,
  dragging,
  className,
  children,
}: {
  readonly data: BoxContent;
  readonly selected: boolean;
  readonly dragging: boolean;
  readonly className: string;
  readonly children: ReactNode;
}) {
  const { id } = data.element;
  const look = useGestureStyle(id);
  // A button may hold no text box.
  const isRenamed = useElementUi(({ renaming }) => renaming?.elementId === id && renaming.place === 'canvas');
  const findings = useFindingCount(findingsByBox, id);
  const label = [data.label, ...findingLabels(findings?.count), ...(data.note === undefined ? [] : ['has a note'])];
  return (
    <>
      <div
        {...(isRenamed ? { role: 'group' } : { role: 'button', 'aria-pressed': selected })}
        aria-disabled={look === 'dim' || undefined}
        aria-label={label.join(', ')}
        tabIndex={data.isTabStop ? 0 : -1}
        data-test={canvasTestId(id)}
        data-element={id}
        className={`group/box size-full ${className} ${boxStyle({ look, selected, dragging })}`}
      >
        {children}
      </div>
      <LinkHandle id={id} isSelected={selected} />
    </>
  );
}
