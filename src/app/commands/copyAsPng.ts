import type { Result } from '#core/result.ts';
import { copyPng } from '#platform/clipboard.ts';
import { notify } from '../state/store.ts';

/** Copies the image that `paint` renders, and shows whether that succeeded. Anything slow, such as an import, belongs in `paint`. */
export async function copyAsPng(paint: () => Promise<Result<Uint8Array, string>>): Promise<void> {
  if (!isSecureContext) return notify('Copying an image requires HTTPS. Download the PNG instead.', 'bad');
  const png = paint().then((painted) => {
    if (!painted.ok) throw new Error(painted.error);
    return new Blob([new Uint8Array(painted.value)], { type: 'image/png' });
  });
  const isCopied = await copyPng(png);
  notify(isCopied ? 'Copied the PNG to the clipboard.' : 'The PNG could not be copied.', isCopied ? 'good' : 'bad');
}
