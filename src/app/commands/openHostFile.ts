import { engine } from '#engine/editorEngine.ts';
import type { GivenFile } from '#platform/decodeConfigFiles.ts';
import { readHostFile } from '#platform/readHostFile.ts';
import { openDialog } from '../state/shellState.ts';

/** Opens a workbook or a list of hosts in the host table, or shows why it cannot be read. Returns false for other files. */
export async function openHostFile([file, ...others]: readonly GivenFile[]): Promise<boolean> {
  const list = file && !file.isFound && others.length === 0 && (await readHostFile(file.bytes, engine.load));
  if (!list) return false;
  if (list.ok) (await import('./pendingHosts.ts')).openHostList(list.value);
  else
    openDialog({ name: 'problems', title: `Cannot open ${file.name}`, problems: [{ place: '', message: list.error }] });
  return true;
}
