import { useEffect } from 'react';

/** The browser's own print command cannot wait for the design document. It prints the diagram as the screen shows it, in place of the editor. */
export function useBrowserPrint(): void {
  useEffect(() => {
    const page = document.createElement('div');
    page.className = 'fixed inset-0 hidden flex-col gap-2 bg-white print:flex';
    Object.assign(page.style, { color: 'black', printColorAdjust: 'exact' });
    const begin = (): void => {
      const diagram = document.querySelector('[data-pane="diagram"] svg[role="group"]');
      const copy = diagram?.cloneNode(true);
      if (!diagram || !(copy instanceof SVGElement)) return;
      copy.setAttribute('viewBox', `0 0 ${diagram.clientWidth} ${diagram.clientHeight}`);
      copy.setAttribute('class', 'min-h-0 w-full bg-surface');
      page.replaceChildren('To print the design document with all diagrams, choose File > Print… in Quorate.', copy);
      document.body.append(page);
      document.getElementById('root')?.classList.add('print:hidden');
    };
    const end = (): void => {
      page.remove();
      document.getElementById('root')?.classList.remove('print:hidden');
    };
    addEventListener('beforeprint', begin);
    addEventListener('afterprint', end);
    return () => {
      removeEventListener('beforeprint', begin);
      removeEventListener('afterprint', end);
    };
  }, []);
}
