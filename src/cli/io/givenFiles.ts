import { access, constants, opendir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { TargetOs } from '#core/model/design.ts';
import { importConfig, type ConfigImport } from '#engine/importConfig.ts';
import { FILES_TOO_LARGE, TOO_MANY_FILES } from '#import/config/readZip.ts';
import { MAX_CONFIG_FILES, MAX_FILE_BYTES } from '#import/limits.ts';
import { areConfigFiles, decodeConfigFiles, type GivenFile } from '#platform/decodeConfigFiles.ts';
import { Failure } from '../command.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { formatProblem, parseDesignFile, readFileBytes, unreadableFileError } from './input.ts';
import { codeOf, reasonOf, systemError } from './systemError.ts';

/**
 * Reads files, and all files in folders. Symbolic links inside a folder are not followed.
 * @throws Failure
 */
export async function readGivenFiles(paths: readonly string[]): Promise<readonly GivenFile[]> {
  const files: GivenFile[] = [];
  for (const path of paths) {
    const isFolder = path !== '-' && (await stat(path).catch(() => undefined))?.isDirectory() === true;
    if (isFolder) files.push(...(await readFolder(path)));
    else if (paths.length > 1 && (await isForbidden(path))) files.push(unopened(path, systemError('EACCES'), false));
    else files.push({ name: path === '-' ? 'standard input' : path, bytes: await readFileBytes(path), isFound: false });
  }
  return files;
}

function isForbidden(path: string): Promise<boolean> {
  return access(path, constants.R_OK).then(
    () => false,
    (error: unknown) => codeOf(error) === 'EACCES',
  );
}

function unopened(name: string, error: unknown, isFound: boolean): GivenFile {
  return { name, bytes: new Uint8Array(), isFound, error: `It cannot be read: ${reasonOf(error)}` };
}

async function readFolder(root: string): Promise<readonly GivenFile[]> {
  const refuse = (path: string, message: string): Failure => unreadableFileError(path, [{ place: '', message }]);
  const found: { readonly name: string; readonly isFile: boolean }[] = [];
  const files: GivenFile[] = [];
  const folders = [root];
  let [count, size] = [0, 0];
  try {
    for (const folder of folders) {
      if (folder !== root && (await isForbidden(folder))) {
        files.push(unopened(`${folder}/`, systemError('EACCES'), true));
        continue;
      }
      for await (const entry of await opendir(folder)) {
        const name = join(folder, entry.name);
        if ((count += 1) > MAX_CONFIG_FILES) throw refuse(root, TOO_MANY_FILES);
        if (!entry.isDirectory()) found.push({ name, isFile: entry.isFile() });
        else if (entry.name !== '.git') folders.push(name);
        if (entry.isFile() && (size += (await stat(name)).size) > MAX_FILE_BYTES) throw refuse(root, FILES_TOO_LARGE);
      }
    }
    if (found.length + files.length === 0) throw refuse(root, 'the folder is empty.');
    for (const { name, isFile } of found) {
      try {
        files.push({ name, bytes: isFile ? await readFile(name) : new Uint8Array(), isFound: true });
      } catch (error) {
        files.push(unopened(name, error, true));
      }
    }
    return files;
  } catch (error) {
    if (error instanceof Failure) throw error;
    throw refuse((error as NodeJS.ErrnoException).path ?? root, reasonOf(error));
  }
}

/**
 * Imports configuration files.
 *
 * @throws Failure that names the file, the line and the cause of each error.
 */
export function importGivenFiles(files: readonly GivenFile[], targetOs?: TargetOs): ConfigImport {
  const texts = decodeConfigFiles(files);
  const result = texts.ok ? importConfig(texts.value, { newId: sequentialIds(), targetOs }) : texts;
  if (!result.ok) throw new Failure(...result.error.map((problem) => formatProblem('', problem)));
  return result.value;
}

/**
 * Reads a design, or imports a configuration file, folder or ZIP archive.
 * @throws Failure
 */
export async function readDesignOrConfig(path: string): Promise<DiffInput & Partial<Pick<ConfigImport, 'skipped'>>> {
  const files = await readGivenFiles([path]);
  const [file] = files;
  if (file && !areConfigFiles(files)) return { design: parseDesignFile(path, file.bytes).design, isConfig: false };
  const { design, losses, skipped } = importGivenFiles(files);
  return { design, isConfig: true, losses, skipped };
}
