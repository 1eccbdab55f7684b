import { fail, succeed, type Result } from '#core/result.ts';
import { FILES_TOO_LARGE, TOO_MANY_FILES } from '#import/config/readZip.ts';
import type { ImportProblem } from '#import/draft.ts';
import { MAX_CONFIG_FILES, MAX_FILE_BYTES } from '#import/limits.ts';
import type { GivenFile } from '#platform/decodeConfigFiles.ts';

/** What the user chose or dropped: files, or the entries of a drop, which may be folders. */
export type ChosenFiles = readonly (File | FileSystemEntry)[];

interface NamedFile {
  readonly name: string;
  readonly file: File;
  readonly isFound: boolean;
}

const UNREADABLE = 'A file cannot be read. It was moved or changed.';

/** Reads the chosen files and all files in the chosen folders. Input that exceeds a limit is rejected without being read. */
export async function readGivenFiles(
  chosen: ChosenFiles,
): Promise<Result<readonly GivenFile[], readonly ImportProblem[]>> {
  const refuse = (message: string): Result<never, readonly ImportProblem[]> => fail([{ place: '', message }]);
  const queue = chosen.map((item) => ({ item, isFound: item instanceof File && item.webkitRelativePath !== '' }));
  const files: NamedFile[] = [];
  try {
    for (const { item, isFound } of queue) {
      if (queue.length > MAX_CONFIG_FILES) return refuse(TOO_MANY_FILES);
      if (item instanceof File) files.push({ name: item.webkitRelativePath || item.name, file: item, isFound });
      else if (item.isFile)
        files.push({ name: item.fullPath.slice(1), file: await fileOf(item as FileSystemFileEntry), isFound });
      else if (item.name !== '.git') {
        for (const entry of await entriesOf(item as FileSystemDirectoryEntry))
          queue.push({ item: entry, isFound: true });
      }
    }
    if (files.length === 0) return refuse('The folder is empty.');
    if (files.reduce((sum, { file }) => sum + file.size, 0) > MAX_FILE_BYTES) return refuse(FILES_TOO_LARGE);
    const read = await Promise.all(files.map(readFile));
    return read.some(({ error }) => error === undefined) ? succeed(read) : refuse(UNREADABLE);
  } catch (error) {
    if (error instanceof DOMException) return refuse(UNREADABLE);
    throw error;
  }
}

async function readFile({ file, ...rest }: NamedFile): Promise<GivenFile> {
  try {
    return { ...rest, bytes: new Uint8Array(await file.arrayBuffer()) };
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    return { ...rest, bytes: new Uint8Array(), error: 'It cannot be read. It is protected, or was moved or changed.' };
  }
}

/** A label for the chosen files, for use in a title. */
export function nameOfChosen([first, ...others]: ChosenFiles): string {
  const folder = first instanceof File ? first.webkitRelativePath.split('/', 1)[0] : '';
  return folder || (others.length === 0 ? (first?.name ?? '') : `${others.length + 1} files`);
}

function fileOf(entry: FileSystemFileEntry): Promise<File> {
  return new Promise((resolve, reject) => entry.file(resolve, reject));
}

/** Lists a folder. A directory reader returns the entries in batches, so it is read repeatedly. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const entries: FileSystemEntry[] = [];
  while (entries.length <= MAX_CONFIG_FILES) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) break;
    entries.push(...batch);
  }
  return entries;
}
