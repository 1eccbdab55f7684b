import { fail, succeed, type Result } from '#core/result.ts';
import { engine } from '#engine/editorEngine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import type { ImportProblem } from '#import/draft.ts';
import { readDesignInput } from '#import/readInput.ts';
import { areConfigFiles } from '#platform/decodeConfigFiles.ts';
import { decodeFile } from '#platform/decodeFile.ts';
import { importGivenFiles } from '../../commands/previewConfig.ts';
import { readGivenFiles } from '../../commands/readGivenFiles.ts';

export type ReadInput = Result<DiffInput, readonly ImportProblem[]>;

/** Reads one design file, or else configuration files, without opening them. */
export async function readDiffInput(chosen: readonly File[]): Promise<ReadInput> {
  const files = await readGivenFiles(chosen);
  if (!files.ok) return files;
  const [only, ...others] = files.value;
  if (only && others.length === 0 && !areConfigFiles(files.value)) {
    const decoded = decodeFile(only.bytes);
    if (!decoded.ok) return fail([{ place: only.name, message: decoded.error }]);
    const input = readDesignInput(decoded.value.text, engine.load, 'Open it in Quorate first.');
    return input.ok ? succeed({ design: input.value.design, isConfig: false }) : input;
  }
  const imported = importGivenFiles(files.value);
  return imported.ok ? succeed({ ...imported.value, isConfig: true }) : imported;
}

/** Reads the text of a saved version. */
export function readVersion(text: string): ReadInput {
  const loaded = engine.load(text);
  return loaded.ok ? succeed({ design: loaded.value, isConfig: false }) : loaded;
}
