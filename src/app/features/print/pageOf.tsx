import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { shownTitle } from '#core/model/design.ts';
import css from '#formats/sheet.css?raw';
import { quoteXml } from '#formats/xml.ts';
import { Sheet, type SheetProps } from './Sheet.tsx';

/** A sheet as a self-contained HTML file, without scripts or external resources. */
export function pageOf(sheet: SheetProps): string {
  const holder = document.createElement('div');
  const root = createRoot(holder);
  flushSync(() => root.render(<Sheet {...sheet} />));
  const body = holder.innerHTML;
  root.unmount();
  const policy = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`;
  const title = `<title>${quoteXml(shownTitle(sheet.analysis.design))}</title>`;
  return `<!doctype html><html lang="en"><meta charset="utf-8">${policy}${title}<style>${css}</style><main class="sheet">${body}</main>`;
}
