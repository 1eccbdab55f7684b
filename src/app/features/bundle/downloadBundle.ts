import type { BundleProgress } from '#bundle/printBundle.ts';
import type { Design } from '#core/model/design.ts';
import { succeed } from '#core/result.ts';
import { printImage } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import { figureInSteps } from '#figures/figure.ts';
import { layOutInAnyStyle } from '#figures/layOutFigure.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { inSlices } from '../../state/runInSlices.ts';
import { notify } from '../../state/store.ts';
import { pngOf } from '../diagram/pngOf.ts';
import { layOutInWorker } from '../diagram/svgOf.ts';
import { usePacking } from './packing.ts';
import { bundleService } from './service/bundleService.ts';

/** The queue of designs whose bundles were requested. The first is being packed. */
const wanted: Design[] = [];

/**
 * Downloads the bundle as a ZIP archive with diagram images. It does not reset the diff baseline. Repeated clicks are ignored unless the design
 * changed. The caller checks for blockers.
 */
export async function downloadBundle(design: Design): Promise<void> {
  if (wanted.includes(design)) return;
  wanted.push(design);
  if (wanted.length > 1) return;
  const controller = new AbortController();
  const { signal } = controller;
  const onProgress = (progress: BundleProgress): void =>
    usePacking.setState({ work: { progress, cancel: () => controller.abort() } });
  try {
    for (let next = wanted[0]; next && !signal.aborted; next = wanted[0]) {
      onProgress({ doing: 'Rendering the diagram', done: 0 });
      await packAndDownload(next, signal, onProgress);
      wanted.shift();
    }
  } finally {
    wanted.length = 0;
    usePacking.setState({ work: undefined });
  }
}

async function packAndDownload(
  design: Design,
  signal: AbortSignal,
  onProgress: (progress: BundleProgress) => void,
): Promise<void> {
  const name = `${downloadStem(design.title)}.zip`;
  const analysis = engine.analyze(withoutSecrets(design, engine.catalog));
  const figure = await inSlices(figureInSteps(engine, analysis, { style: 'docs' }));
  const laidOut = await layOutInAnyStyle(figure, layOutInWorker());
  const svg = laidOut.ok
    ? succeed(printImage(laidOut.value.layout, laidOut.value.diagram, { style: laidOut.value.style, theme: 'light' }))
    : laidOut;
  const png = svg.ok && !signal.aborted ? await pngOf(svg.value, undefined, 2) : undefined;
  const images = {
    ...(svg.ok ? { svg: svg.value.text } : {}),
    ...(png?.ok ? { png: png.value } : {}),
  };
  const zip = await bundleService.zip(design, images, { signal, onProgress });
  if (signal.aborted) return notify('The download was canceled.');
  if (!zip.ok) return notify(zip.error?.message ?? 'The bundle archive could not be created.', 'bad');
  downloadFile(name, zip.value.bytes, 'application/zip');
  if (svg.ok) notify(`Downloaded ${name} (${zip.value.count} files).`);
  else notify(`Downloaded ${name} without images: ${svg.error}`, 'bad');
}
