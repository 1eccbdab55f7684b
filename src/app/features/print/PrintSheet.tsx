import { createPortal } from 'react-dom';
import { engine } from '../../../engine/engine.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { testIds } from '../../ui/testIds.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { Sheet } from './Sheet.tsx';
import './print.css';

/** The design on paper, or as a PDF, with the figure in the hand in which it is drawn on the screen. */
export function PrintSheet() {
  const analysis = useAnalysis();
  const { style } = useDiagramStyle();
  return createPortal(
    <div data-test={testIds.printSheet} className="sheet print-sheet">
      <Sheet analysis={analysis} diagram={engine.draw(analysis)} style={style} />
    </div>,
    document.body,
  );
}
