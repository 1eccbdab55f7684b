import type { Chosen } from '../../commands/readGivenFiles.ts';

/** Loads the parsers, and shows a preview of the import of files, folders or archives. */
export async function openConfigFiles(chosen: Chosen): Promise<void> {
  const { previewConfigFiles } = await import('../../commands/previewConfig.ts');
  await previewConfigFiles(chosen);
}
