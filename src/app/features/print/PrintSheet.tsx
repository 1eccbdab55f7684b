import { createPortal } from 'react-dom';
import { engine } from '#engine/engine.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { testIds } from '../../ui/testIds.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { knownReport } from '../resilience/service/requestReport.ts';
import { Sheet } from './Sheet.tsx';
import { figuresToPrint, layOutAll } from './sheetFigures.ts';
import './print.css';

/** The most elements for which printing runs the resilience analysis. With more, it would block the page for several seconds. */
const MAX_ANALYZED = 100;

/** The design for printing or PDF, with the diagram in the style that the screen shows. */
export function PrintSheet() {
  const analysis = useAnalysis();
  const { design, index } = analysis;
  // Analyze synchronously, because the browser does not wait for a worker before it prints.
  const report =
    knownReport(design) ??
    (index.elements.length <= MAX_ANALYZED ? analyzeResilience(engine.simulate(design)) : undefined);
  return createPortal(
    <div data-test={testIds.printSheet} className="sheet print-sheet">
      <Sheet analysis={analysis} figures={figuresToPrint()} report={report} />
    </div>,
    document.body,
  );
}

/** Computes the layouts that the sheet needs. The sheet itself reports a figure that has none. */
export async function prepareToPrint(): Promise<void> {
  await layOutAll(figuresToPrint());
}
