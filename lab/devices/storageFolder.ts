import { join } from 'node:path';

/** The folder with the disk images of arrays and filers. */
export function storageFolder(runFolder: string): string {
  return join(runFolder, 'storage');
}
