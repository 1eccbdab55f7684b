import { fail, succeed, type Result } from '#core/result.ts';
import type { ConfigText } from '#import/config/holdsConfig.ts';
import { FILES_TOO_LARGE, isZip, readZip, TOO_MANY_FILES, type RawFile } from '#import/config/readZip.ts';
import type { ImportProblem } from '#import/draft.ts';
import { MAX_CONFIG_FILES, MAX_FILE_BYTES } from '#import/limits.ts';
import { readInput } from '#import/readInput.ts';
import { decodeBytes } from './decodeFile.ts';

/** A file that the user named, or one that was found in a folder. */
export interface GivenFile extends RawFile {
  readonly isFound: boolean;
  /** Why it could not be opened, as a sentence. */
  readonly error?: string;
}

/** Whether to import the files as configuration: they come from a folder or archive, or one of them is a configuration file. */
export function areConfigFiles(files: readonly GivenFile[]): boolean {
  return files.some(({ name, bytes, isFound }) => {
    if (isFound || isZip(bytes)) return true;
    // A design is no configuration, so it need not be loaded.
    const input = readInput(textOf(bytes), () => fail([]), name);
    return input.ok && input.value.format === 'config';
  });
}

/** Decodes the files as text, including the contents of any ZIP archive that the user selected. Binary files yield no text. */
export function decodeConfigFiles(
  files: readonly GivenFile[],
): Result<readonly ConfigText[], readonly ImportProblem[]> {
  const texts: ConfigText[] = [];
  let size = 0;
  for (const [position, file] of files.entries()) {
    const isArchive = !file.isFound && isZip(file.bytes);
    const entries = isArchive ? readZip(file.bytes) : succeed([file]);
    if (!entries.ok) {
      if (files.length === 1 || entries.error === FILES_TOO_LARGE || entries.error === TOO_MANY_FILES)
        return fail([{ place: file.name, message: entries.error }]);
      texts.push({ name: file.name, text: '', error: entries.error });
      continue;
    }
    for (const { name, bytes } of entries.value) {
      size += bytes.length;
      if (size > MAX_FILE_BYTES) return fail([{ place: '', message: FILES_TOO_LARGE }]);
      if (texts.length >= MAX_CONFIG_FILES) return fail([{ place: '', message: TOO_MANY_FILES }]);
      texts.push({
        name: isArchive ? `${file.name}/${name}` : name,
        text: textOf(bytes),
        isFound: isArchive || file.isFound,
        ...(file.error !== undefined && { error: file.error }),
        ...(files.length > 1 && { position: file.isFound ? 0 : position }),
      });
    }
  }
  // The result must not depend on the order in which a system lists a folder.
  return succeed(texts.sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name))));
}

/** Decodes a file leniently. The HA tools read their configuration as bytes, so comments in these files may be in any encoding. */
function textOf(bytes: Uint8Array): string {
  const file = decodeBytes(bytes);
  return 'error' in file ? file.legible : file.text;
}
