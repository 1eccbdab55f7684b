import { zipBundle } from '#bundle/zipBundle.ts';
import type { Document } from '#formats/document.ts';
import { printDocument, type DocumentFormat } from '#formats/printers/printDocument.ts';

interface DocumentToPack {
  readonly document: Document;
  readonly format: DocumentFormat;
  readonly stem: string;
  /** For Word, the figures in their order. Only the page can paint them. */
  readonly pngs: readonly Uint8Array[];
}

/** The content of a document's download. Markdown and reST are zipped with their figures. */
export async function packDocument({ document, format, stem, pngs }: DocumentToPack): Promise<string | Uint8Array> {
  const left = [...pngs];
  const rasterize = (): Promise<Uint8Array> => Promise.resolve(left.shift() ?? new Uint8Array());
  const files = await printDocument(document, format, { stem, rasterize });
  if (format === 'docx' || format === 'html') return files[0].content;
  return zipBundle(
    `${stem}-${format}`,
    files.map((file) => ({ ...file, executable: false })),
  );
}
