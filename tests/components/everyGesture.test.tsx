import { act, fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { editSelectedText } from '#app/commands/editText.ts';
import { useElementKeys } from '#app/commands/useElementKeys.ts';
import { ElementOverlays } from '#app/components/ElementOverlays.tsx';
import { RenameBox } from '#app/components/RenameBox.tsx';
import { DrawnItem } from '#app/features/diagram/DrawnItem.tsx';
import { useDiagramStyle } from '#app/state/diagramStyle.ts';
import { closeMenu, useElementUi } from '#app/state/elementUi.ts';
import { lineOf, selectAt, selectedLine } from '#app/state/selectedLine.ts';
import { useFocusTracking } from '#app/state/selection.ts';
import { currentDesign, undoStep, useEditor, select } from '#app/state/store.ts';
import { testIds } from '#app/ui/testIds.ts';
import { engine } from '#engine/engine.ts';
import { drawingOf } from '../diagrams/drawingOf.ts';
import { EVERYTHING_DRAWN } from '../support/everythingDrawn.ts';
import { addsFeature } from '../support/full.ts';
import { renderEditor } from './renderEditor.tsx';

const drawn = await Promise.all(
  EVERYTHING_DRAWN.flatMap((design) =>
    ['workbench', 'docs'].map(async (style) =>
      (await drawingOf(design, [], style)).items
        .filter(({ isCaption }) => !isCaption)
        .map((item) => {
          const key = /^(?:needs|replica|member|network|line)/.exec(lineOf(item)?.key ?? '') ?? '';
          return {
            design,
            style,
            item,
            what: `${item.kind === 'arrow' ? 'line' : 'shape'} of ${design.elements[item.elementId]?.type} ${key}`,
          };
        }),
    ),
  ),
);

const THINGS = drawn.flat().filter(addsFeature(({ what }) => [what]));

function Surface({ item, otherId }) {
  useElementKeys();
  useFocusTracking();
  const renaming = useElementUi((state) => state.renaming);
  return (
    <main data-test={testIds.diagram}>
      <svg>
        <DrawnItem item={item} x={0} y={0} />
      </svg>
      {renaming && <RenameBox element={currentDesign().elements[renaming.elementId]} onDone={() => undefined} />}
      <ElementOverlays />
      <button type="button" data-element={otherId}>
        other
      </button>
    </main>
  );
}

const press = (key, more = {}) => fireEvent.keyDown(document.activeElement, { key, ...more });

test.each(THINGS)('the $what answers each gesture, or says why not', async ({ design, style, item }) => {
  const otherId = Object.keys(design.elements).find((id) => id !== item.elementId);
  const { container } = await renderEditor(design, <Surface item={item} otherId={otherId} />);
  act(() => useDiagramStyle.setState({ style }));
  const [ref, { elementId }] = [lineOf(item), item];
  const line = ref && engine.line(design, ref);
  const isElement = !ref || line?.isElement === true;
  const click = () =>
    act(() => {
      // Another element has the selection and the focus before.
      container.querySelector('button').focus();
      select([otherId]);
      selectAt(container.querySelector('g'));
    });
  const expectRefusal = () => {
    expect(useEditor.getState().notice.text).toMatch(/^This line follows from/);
    expect(currentDesign()).toBe(design);
  };

  click();
  expect([useEditor.getState().selection[0], selectedLine()]).toEqual([isElement ? elementId : undefined, ref]);

  for (const start of [() => press('x'), () => press('F2'), () => act(() => void editSelectedText())]) {
    click();
    start();
    fireEvent.change(document.activeElement, { target: { value: 'x7 X' } });
    press('Enter');
    expect(currentDesign().elements[otherId].name).not.toBe('x7 X');
    const { items } = await drawingOf(currentDesign(), [], style);
    const own = items.filter((one) => one.elementId === elementId && (one.kind === 'arrow') === (ref !== undefined));
    expect(own.flatMap(({ shapes }) => shapes.flatMap((shape) => shape.text ?? [])).join(' ')).toContain('x7 X');
    act(undoStep);
  }

  click();
  press('Delete');
  if (!isElement && !line?.remove) expectRefusal();
  else {
    expect(elementId in currentDesign().elements).toBe(!isElement);
    expect(currentDesign().elements).not.toEqual(design.elements);
    act(undoStep);
  }

  click();
  press('F10', { shiftKey: true });
  expect(screen.queryByText(/^Delete(?: \d+ elements)?$/) !== null).toBe(isElement || line?.remove !== undefined);
  act(closeMenu);
});
