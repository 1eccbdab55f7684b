import type { Locator } from '@playwright/test';
import { expect } from './workbench.ts';

/** Drags a file from outside over a part of the page and lets it go there. */
export function dropFile(target: Locator, name: string, content: Buffer | string): Promise<void> {
  return dropFiles(target, { [name]: content });
}

/** The same for several files at once. */
export async function dropFiles(target: Locator, contents: Record<string, Buffer | string>): Promise<void> {
  const claimed = await target.evaluate(
    (element, files) => {
      const dataTransfer = new DataTransfer();
      for (const file of files) dataTransfer.items.add(new File([Uint8Array.from(file.bytes)], file.name));
      const isClaimed = (type: string): boolean =>
        !element.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
      isClaimed('dragenter');
      // Where a page does not claim what is dragged over it, the browser drops nothing there.
      return isClaimed('dragover') && isClaimed('drop');
    },
    Object.entries(contents).map(([name, content]) => ({ name, bytes: [...Buffer.from(content)] })),
  );
  expect(claimed, 'the page takes the file').toBe(true);
}
