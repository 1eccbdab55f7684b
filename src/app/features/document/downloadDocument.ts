import { slugOf } from '#core/model/slug.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import type { Document } from '#formats/document.ts';
import { figuresOf } from '#formats/printers/parts.ts';
import { PNG_SCALE, type DocumentFormat } from '#formats/printers/printDocument.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { renderPng } from '#platform/png.ts';
import type { CallOptions } from '#platform/workers/workerCall.ts';
import { runJob } from '../../state/jobs/runJob.ts';
import { currentDesign } from '../../state/store.ts';
import { waitFor } from '../../state/waitFor.ts';

const FILES: Readonly<Record<DocumentFormat, readonly [ending: string, type: string]>> = {
  docx: ['.docx', 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'],
  html: ['.html', 'text/html'],
  md: ['-md.zip', 'application/zip'],
  rst: ['-rst.zip', 'application/zip'],
};

/** Downloads a document, unless the user cancels. */
export function downloadDocument(document: Document, format: DocumentFormat): void {
  const { title } = currentDesign();
  const [ending, type] = FILES[format];
  waitFor(
    'Creating the file',
    async (options) => {
      const pngs = format === 'docx' ? await paintFigures(document, options) : succeed([]);
      if (!pngs.ok) return fail(`The document was not created. ${pngs.error}`);
      return runJob('packDocument', { document, format, stem: slugOf(title), pngs: pngs.value }, options);
    },
    (content) => downloadFile(`${downloadStem(title)}${ending}`, content, type),
  );
}

async function paintFigures(
  document: Document,
  { signal, onProgress }: Required<CallOptions<number>>,
): Promise<Result<Uint8Array[], string>> {
  const [figures, pngs] = [figuresOf(document), [] as Uint8Array[]];
  for (const figure of figures) {
    signal.throwIfAborted();
    const png = await renderPng(figure.svg, figure, PNG_SCALE);
    if (!png.ok) return png;
    pngs.push(new Uint8Array(await png.value.arrayBuffer()));
    onProgress(pngs.length / (figures.length + 1));
  }
  return succeed(pngs);
}
