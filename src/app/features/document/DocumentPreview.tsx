import { useEffect, useMemo, useState } from 'react';
import type { Document } from '#formats/document.ts';
import { htmlStyles } from '#formats/printers/htmlStyles.ts';
import { htmlFront, htmlSections } from '#formats/printers/printHtml.ts';

const EMPTY_PAGE =
  '<!doctype html><html lang="en"><title>Design document</title><main><div id="front"></div><div id="body"></div></main>';

type Frame = Window & typeof globalThis;

/**
 * The HTML of a document in a frame that runs no scripts. The frame inherits the page's policy, which forbids style elements, so it is filled through
 * the DOM. That also keeps its scroll position.
 */
export function DocumentPreview({
  document,
  isPrinting,
  onPrinted,
  onKeyDown,
}: {
  readonly document: Document;
  /** If true, the browser prints the document as soon as its figures have loaded. */
  readonly isPrinting: boolean;
  readonly onPrinted: () => void;
  /** Keys that are pressed in a frame do not reach the page. */
  readonly onKeyDown: (event: KeyboardEvent) => void;
}) {
  const [frame, setFrame] = useState<Frame>();
  const { title, paper, look, sections } = document;
  const hasCover = document.cover !== undefined;
  const styles = htmlStyles(document);
  // In a frame with `srcdoc`, a plain fragment refers to the page around it.
  const front = htmlFront(document).replaceAll('<a href="#', '<a href="about:srcdoc#');
  const body = useMemo(
    () => htmlSections(sections, { paper, ...(look && { look }) }, hasCover),
    [sections, paper, look, hasCover],
  );
  useEffect(() => frame && setStyles(frame, title, styles), [frame, title, styles]);
  useEffect(() => frame && setMarkup(frame, 'front', front), [frame, front]);
  useEffect(() => frame && setMarkup(frame, 'body', body), [frame, body]);
  useEffect(() => {
    frame?.addEventListener('keydown', onKeyDown);
    return () => frame?.removeEventListener('keydown', onKeyDown);
  }, [frame, onKeyDown]);
  useEffect(() => {
    if (!frame || !isPrinting) return undefined;
    let isWanted = true;
    void Promise.allSettled([...frame.document.images].map((image) => image.decode())).then(() => {
      if (!isWanted) return;
      onPrinted();
      frame.print();
    });
    return () => void (isWanted = false);
  }, [frame, isPrinting, onPrinted]);
  return (
    <iframe
      title="Preview of the document"
      sandbox="allow-same-origin allow-modals"
      srcDoc={EMPTY_PAGE}
      onLoad={(event) => setFrame(event.currentTarget.contentWindow as Frame)}
      className="size-full"
    />
  );
}

function setStyles(frame: Frame, title: string, styles: string): void {
  const sheet = new frame.CSSStyleSheet();
  sheet.replaceSync(styles);
  Object.assign(frame.document, { title, adoptedStyleSheets: [sheet] });
}

function setMarkup(frame: Frame, id: string, markup: string): void {
  const element = frame.document.getElementById(id);
  if (element) element.innerHTML = markup;
}
