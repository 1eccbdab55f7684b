import { zipBundle } from '#bundle/zipBundle.ts';
import { slugOf } from '#core/model/slug.ts';
import type { Document, FigureBlock } from '#formats/document.ts';
import { printDocument, type DocumentFormat } from '#formats/printers/printDocument.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { renderPng } from '#platform/png.ts';
import { currentDesign, notify } from '../../state/store.ts';

const WORD = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document';

/** Downloads a document. Markdown and reST are zipped with their figures. */
export async function downloadDocument(document: Document, format: DocumentFormat): Promise<void> {
  const { title } = currentDesign();
  const [stem, name] = [slugOf(title), downloadStem(title)];
  try {
    const files = await printDocument(document, format, { stem, rasterize });
    if (format === 'docx' || format === 'html') {
      downloadFile(`${name}.${format}`, files[0].content, format === 'docx' ? WORD : 'text/html');
    } else {
      const entries = files.map((file) => ({ ...file, executable: false }));
      downloadFile(`${name}-${format}.zip`, zipBundle(`${stem}-${format}`, entries), 'application/zip');
    }
  } catch (error) {
    // The Word printer is fetched on demand, and the browser may refuse to paint a figure.
    notify(`The document was not created. ${error instanceof Error ? error.message : ''}`, 'bad');
  }
}

async function rasterize(figure: FigureBlock, scale: number): Promise<Uint8Array> {
  const png = await renderPng(figure.svg, figure, scale);
  if (!png.ok) throw new Error(png.error);
  return new Uint8Array(await png.value.arrayBuffer());
}
