import { zipBundle } from '#bundle/zipBundle.ts';
import { slugOf } from '#core/model/slug.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import { succeed } from '#core/result.ts';
import { diagramDotInSteps } from '#diagram/dot/diagramDot.ts';
import { printImage, printPlacedDot, type ImageExtras } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import { printFigures } from '#figures/printFigures.ts';
import { printDot } from '#formats/dot/printDot.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import type { CallOptions } from '#platform/workers/workerCall.ts';
import { inSlices } from '../../state/runInSlices.ts';
import { currentDesign, notify } from '../../state/store.ts';
import { waitFor } from '../../state/waitFor.ts';
import { layOut } from '../diagram/svgOf.ts';
import { useDiagramOptions } from './diagramOptions.ts';
import { useImageContent } from './imageContent.ts';

/** Downloads the figures of all views, with the pages that include them. They are the files of `quorate render --all-views --page md,rst`. */
export function downloadFigures(extras: Pick<ImageExtras, 'background' | 'hasTitle' | 'hasLegend'> = {}): void {
  const design = currentDesign();
  const { style, theme } = useDiagramOptions.getState();
  const warnings = new Set<string>();
  let printed = 0;
  const print = ({ signal, onProgress }: Required<CallOptions<number>>): ReturnType<typeof printFigures> =>
    printFigures(engine, design, {
      formats: [],
      pages: ['md', 'rst'],
      // The only view of a design has the style that the dialog shows.
      ...(!design.views && { style }),
      hasBadges: useImageContent.getState().hasBadges,
      print: async (figure, format) => {
        signal.throwIfAborted();
        onProgress((printed += 1) / (2 * viewsOf(design).length));
        const look = { style: figure.style, theme };
        if (format === 'dot' && figure.style === 'docs')
          return succeed(printDot(await inSlices(diagramDotInSteps(figure.diagram, theme))));
        const laidOut = await layOut(figure, theme);
        if (!laidOut.ok) return laidOut;
        for (const warning of laidOut.value.warnings) warnings.add(`${viewName(figure.view)}: ${warning}`);
        const { layout, diagram } = laidOut.value;
        return succeed(
          format === 'svg' ? printImage(layout, diagram, look, extras).text : printPlacedDot(layout, diagram, look),
        );
      },
    });
  waitFor('Drawing the figures', print, (files) => {
    const folder = `${slugOf(design.title)}-figures`;
    const entries = files.map((file) => ({ ...file, executable: false }));
    downloadFile(`${downloadStem(design.title)}-figures.zip`, zipBundle(folder, entries), 'application/zip');
    if (warnings.size > 0) notify([...warnings].slice(0, 3).join(' '), 'bad');
  });
}
