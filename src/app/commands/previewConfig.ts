import type { Result } from '#core/result.ts';
import { importConfig, type ConfigImport } from '#engine/importConfig.ts';
import type { ConfigText } from '#import/config/holdsConfig.ts';
import type { ImportProblem } from '#import/draft.ts';
import { decodeConfigFiles, type GivenFile } from '#platform/decodeConfigFiles.ts';
import { newId } from '#platform/newId.ts';
import { openDialog } from '../state/shellState.ts';
import { openHostFile } from './openHostFile.ts';
import { nameOfChosen, readGivenFiles, type ChosenFiles } from './readGivenFiles.ts';

type ImportResult = Result<ConfigImport, readonly ImportProblem[]>;

export function importGivenFiles(files: readonly GivenFile[]): ImportResult {
  const texts = decodeConfigFiles(files);
  return texts.ok ? importConfig(texts.value, { newId }) : texts;
}

/** Shows what an import of the text would give, or why it cannot be read. The open design stays as it is. */
export function previewConfigText(text: ConfigText): boolean {
  return preview(importConfig([text], { newId }), text.name);
}

/** Like `previewConfigText`, for files, folders and ZIP archives. */
export async function previewConfigFiles(chosen: ChosenFiles): Promise<void> {
  const files = await readGivenFiles(chosen);
  if (files.ok && (await openHostFile(files.value))) return;
  preview(files.ok ? importGivenFiles(files.value) : files, nameOfChosen(chosen));
}

function preview(result: ImportResult, source: string): boolean {
  if (result.ok) openDialog({ name: 'config-preview', source, result: result.value });
  else openDialog({ name: 'problems', title: `Cannot open ${source}`, problems: result.error });
  return result.ok;
}
