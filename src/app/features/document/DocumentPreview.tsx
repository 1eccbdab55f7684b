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
  isPrinting = false,
  onPrinted,
  onKeyDown,
}: {
  readonly document: Document;
  /** If true, the browser prints the document as soon as its figures have loaded. */
  readonly isPrinting?: boolean;
  readonly onPrinted?: () => void;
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
  useEffect(() => frame && setMarkup(frame, 'front', [`<header>${front}</header>`]), [frame, front]);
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
      onPrinted?.();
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

const shownMarkup = new WeakMap<Element, readonly string[]>();

/** Replaces only what has changed. If that is one element, or one more, it is being edited, so it is scrolled into view. */
function setMarkup(frame: Frame, id: string, parts: readonly string[]): void {
  const element = frame.document.getElementById(id);
  if (!element) return;
  const shown = shownMarkup.get(element) ?? [];
  shownMarkup.set(element, parts);
  const [at = -1, other] = parts.flatMap((part, position) => (part === shown[position] ? [] : position));
  const child = other === undefined && shown.length === parts.length ? element.children[at] : undefined;
  if (child) child.outerHTML = parts[at] ?? '';
  else if (at >= 0 || shown.length !== parts.length) element.innerHTML = parts.join('\n');
  if (!child && (shown.length === 0 || parts.length !== shown.length + 1)) return;
  const { top = 0, bottom = 0 } = element.children[at]?.getBoundingClientRect() ?? {};
  if (bottom < 0 || top > frame.innerHeight / 2) frame.scrollBy(0, top - 20);
}
