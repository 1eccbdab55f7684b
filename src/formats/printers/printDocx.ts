import {
  Document as WordDocument,
  ExternalHyperlink,
  Footer,
  ImageRun,
  Packer,
  PageNumber,
  Paragraph,
  SimpleField,
  Tab,
  Table,
  TableCell,
  TableOfContents,
  TableRow,
  TextRun,
  type FileChild,
  type INumberingOptions,
  type IRunOptions,
  type ParagraphChild,
} from 'docx';
import { strFromU8, strToU8, unzipSync, zipSync, type Zippable } from 'fflate';
import { PAPER_SIZES } from '#core/model/documentSettings.ts';
import {
  PAGE_MARGIN,
  textAreaOf,
  USUAL_PAGE_LOOK,
  type Cover,
  type Document,
  type ListBlock,
  type Page,
  type Passage,
  type Span,
} from '../document.ts';
import { measureText } from '../measureText.ts';
import { linesOf, oneLine } from '../plainText.ts';
import { columnWidths } from './columnWidths.ts';
import { BULLETS, docxStyles, twips } from './docxStyles.ts';
import { footerTitle, LIST_INDENT, POINTS_PER_MM, TEXT_STYLES } from './pageStyle.ts';
import {
  asList,
  captionLabel,
  CONTENTS,
  factsOf,
  isIntroduction,
  linesOfSpans,
  numberedSections,
  type NumberedBlock,
} from './parts.ts';

/** About half a page. A row that must not be split is cut off if it is taller than a page. */
const MAX_UNSPLIT_LINES = 30;

type Numberings = INumberingOptions['config'][number][];

/** A document as a Word file. `pngs` are its figures in order, for the programs that cannot show SVG. */
export async function printDocx(document: Document, pngs: readonly Uint8Array[]): Promise<Uint8Array> {
  const { title, cover, paper, look = USUAL_PAGE_LOOK } = document;
  const mm = (length: number): number => twips(length * POINTS_PER_MM);
  const margin = mm(PAGE_MARGIN);
  const page = {
    size: { width: mm(PAPER_SIZES[paper].width), height: mm(PAPER_SIZES[paper].height) },
    margin: { top: margin, right: margin, bottom: margin, left: margin, header: margin / 2, footer: margin / 2 },
  };
  const pageNumber = new TextRun({
    children: [new Tab(), 'Page ', PageNumber.CURRENT, ' of ', PageNumber.TOTAL_PAGES],
  });
  const footer = new Paragraph({ style: 'Footer', children: [new TextRun(footerTitle(title)), pageNumber] });
  const numberings: Numberings = [
    { reference: BULLETS, levels: [{ level: 0, format: 'bullet', text: '•', style: { style: 'ListBullet' } }] },
  ];
  const body = numberedSections(document.sections, cover !== undefined).flatMap(
    ({ title: heading, blocks, startsPage }) => [
      new Paragraph({
        style: 'Heading1',
        text: oneLine(heading),
        ...(startsPage === true && { pageBreakBefore: true }),
      }),
      ...blocks.flatMap((_, at) => blockAsDocx(blocks, at, document, { pngs, numberings })),
    ],
  );
  const author = oneLine(cover?.author ?? '') || 'Quorate';
  // It is as large as the rest of the package, so it has a file of its own.
  const { estimatePageNumbers } = await import('docx/layout');
  const file = new WordDocument({
    title: oneLine(title),
    subject: oneLine(cover?.subtitle ?? ''),
    creator: author,
    lastModifiedBy: author,
    externalStyles: docxStyles(mm(textAreaOf(paper).width), cover !== undefined, look),
    numbering: { config: numberings },
    pageNumbers: estimatePageNumbers,
    sections: [
      {
        properties: { page, titlePage: cover !== undefined },
        footers: { default: new Footer({ children: [footer] }) },
        children: [
          new Paragraph({ style: 'Title', text: oneLine(title) }),
          ...(cover ? coverAsDocx(cover) : []),
          ...body,
        ],
      },
    ],
  });
  return reproducible(await Packer.pack(file, 'uint8array'), cover?.date);
}

function coverAsDocx(cover: Cover): FileChild[] {
  return [
    new Paragraph({ style: 'Subtitle', text: oneLine(cover.subtitle) }),
    ...factsOf(cover).map((fact) => new Paragraph({ style: 'CoverText', children: runsOf(fact) })),
    new Paragraph({ style: 'TOCHeading', text: CONTENTS }),
    new TableOfContents(CONTENTS, { hyperlink: true, headingStyleRange: '1-1' }),
  ];
}

function blockAsDocx(
  blocks: readonly NumberedBlock[],
  at: number,
  page: Page,
  { pngs, numberings }: { readonly pngs: readonly Uint8Array[]; readonly numberings: Numberings },
): FileChild[] {
  const block = blocks[at];
  switch (block?.type) {
    case undefined:
      return [];
    case 'heading':
      return [new Paragraph({ style: 'Heading2', text: oneLine(block.text) })];
    case 'paragraph':
      return [
        new Paragraph({
          style: 'BodyText',
          children: runsOf(block),
          ...(isIntroduction(blocks, at) && { keepNext: true }),
        }),
      ];
    case 'list':
    case 'bar':
      return listAsDocx(asList(block), 0, numberings);
    case 'figure': {
      const { svg, width, height, description, number } = block;
      const image = new ImageRun({
        type: 'svg',
        data: strToU8(svg),
        fallback: { type: 'png', data: pngs[number - 1] ?? new Uint8Array() },
        transformation: { width, height },
        altText: { id: `${number}`, name: `Figure ${number}`, description: oneLine(description) },
      });
      return [new Paragraph({ style: 'Picture', children: [image] }), captionAsDocx(block)];
    }
    case 'table': {
      // Word joins two tables that have nothing between them.
      const gap = blocks[at - 1]?.type === 'table' ? [new Paragraph({ style: 'TableText' })] : [];
      return [...(block.caption === undefined ? gap : [captionAsDocx(block)]), tableAsDocx(block.rows, page)];
    }
  }
}

/** A list that is numbered or nested adds a numbering of its own. */
function listAsDocx({ items, start }: ListBlock, depth: number, numberings: Numberings): Paragraph[] {
  const reference = `${BULLETS} ${numberings.length}`;
  const isPlain = start === undefined && depth === 0;
  const indent = { left: twips(1.5 * LIST_INDENT * (depth + 1)), hanging: twips(1.5 * LIST_INDENT) };
  const mark = start === undefined ? ({ format: 'bullet', text: '–' } as const) : { text: '%1.', start };
  if (!isPlain)
    numberings.push({
      reference,
      levels: [{ level: 0, format: 'decimal', ...mark, style: { paragraph: { indent } } }],
    });
  return items.flatMap((item) => [
    new Paragraph({
      style: start === undefined ? 'ListBullet' : 'ListNumber',
      children: runsOf(item),
      ...(!isPlain && { numbering: { reference, level: 0 }, indent }),
    }),
    ...(item.lists ?? []).flatMap((inner) => listAsDocx(inner, depth + 1, numberings)),
  ]);
}

function captionAsDocx(block: NumberedBlock & { readonly caption?: string }): Paragraph {
  const label = captionLabel(block);
  return new Paragraph({
    style: 'Caption',
    ...(block.type === 'table' && { keepNext: true }),
    children: [
      new TextRun(`${label} `),
      new SimpleField(`SEQ ${label} \\* ARABIC`, `${block.number}`),
      new TextRun(`: ${oneLine(block.caption ?? '')}`),
    ],
  });
}

function tableAsDocx(rows: readonly (readonly string[])[], page: Page): Table {
  const widths = columnWidths(rows, page).map(twips);
  // No page has only the first or the last row of a table.
  const cell = (text: string, at: number): TableCell => {
    const isKept = at > 0 && at < rows.length - 1 && (at === 1 || at === rows.length - 2);
    const style = at === 0 ? 'TableHeading' : 'TableText';
    return new TableCell({
      children: [new Paragraph({ style, children: runsOf({ text }), ...(isKept && { keepNext: true }) })],
    });
  };
  return new Table({
    style: 'TableGrid',
    tableLook: { firstRow: true, noHBand: true, noVBand: true },
    layout: 'fixed',
    width: { size: widths.reduce((sum, width) => sum + width, 0), type: 'dxa' },
    columnWidths: widths,
    rows: rows.map(
      (row, at) =>
        new TableRow({
          cantSplit: row.every((text, column) => countLines(text, widths[column] ?? 1) <= MAX_UNSPLIT_LINES),
          ...(at === 0 && { tableHeader: true }),
          children: row.map((text) => cell(text, at)),
        }),
    ),
  });
}

/** Roughly how many lines a text takes in a column whose width is in twips. */
function countLines(text: string, width: number): number {
  return linesOf(text).reduce(
    (lines, line) => lines + Math.ceil(twips(measureText(line, TEXT_STYLES.cell.size)) / width),
    0,
  );
}

function runsOf(passage: Passage): ParagraphChild[] {
  return linesOfSpans(passage).flatMap((line, at) => [
    ...(at === 0 ? [] : [new TextRun({ break: 1 })]),
    ...line.flatMap((span) => spanAsDocx(span, {})),
  ]);
}

/** A run has one character style, so markup within markup is direct formatting. */
function spanAsDocx(span: Span, outer: IRunOptions): ParagraphChild[] {
  if (typeof span === 'string') return [new TextRun({ ...outer, text: span })];
  const style = { strong: 'Strong', em: 'Emphasis', link: 'Hyperlink' }[span.type];
  const around = {
    ...(outer.style === 'Strong' && { bold: true }),
    ...(outer.style === 'Emphasis' && { italics: true }),
  };
  const children = span.spans.flatMap((one) => spanAsDocx(one, { ...outer, ...around, style }));
  return span.type === 'link' ? [new ExternalHyperlink({ link: span.url, children })] : children;
}

/** Replaces what the docx package takes from the clock, from its global counter of bookmarks, and at random for links. */
function reproducible(docx: Uint8Array, date = '1980-01-01'): Uint8Array {
  let first: number | undefined;
  const links = new Map<string, string>();
  const withLinks = (xml: string): string =>
    xml.replace(/(?<= (?:r:id|Id)=")rId[\w-]{21}(?=")/g, (id) => {
      if (!links.has(id)) links.set(id, `rIdLink${links.size}`);
      return links.get(id) ?? id;
    });
  const edits: Readonly<Record<string, (xml: string) => string>> = {
    'docProps/core.xml': (xml) => xml.replace(/(?<=W3CDTF">)[^<]*/g, `${date}T12:00:00Z`),
    'word/_rels/document.xml.rels': withLinks,
    'word/document.xml': (xml) =>
      withLinks(xml).replace(
        /(<w:bookmark(?:Start|End) [^>]*?w:id=")(\d+)/g,
        (_, start: string, id: string) => start + (Number(id) - (first ??= Number(id))),
      ),
  };
  const files: Zippable = {};
  for (const [path, bytes] of Object.entries(unzipSync(docx))) {
    const content = edits[path] ? strToU8(edits[path](strFromU8(bytes))) : bytes;
    files[path] = [content, { level: path.endsWith('.png') ? 0 : 6, mtime: '1980-01-01T00:00:00' }];
  }
  return zipSync(files);
}
