import { fail, succeed, type Result } from '#core/result.ts';
import { isZip, readZip } from '#import/config/readZip.ts';
import { readInput, type DesignLoader } from '#import/readInput.ts';
import { decodeBytes } from './decodeFile.ts';

/** A list of hosts as text, and what was assumed to get it out of its file. */
export interface HostFile {
  readonly text: string;
  readonly remarks: readonly string[];
}

/** Reads a workbook, or a list of hosts in any usual encoding. Undefined for any other file. */
export async function readHostFile(
  bytes: Uint8Array,
  load: DesignLoader,
): Promise<Result<HostFile, string> | undefined> {
  if (isZip(bytes)) {
    // The directory of an archive has the names of its files as plain text.
    if (!/xl[/\\]workbook\.xml/.test(new TextDecoder('windows-1252').decode(bytes.subarray(-2_000_000))))
      return undefined;
    const files = readZip(bytes);
    return files.ok ? (await import('./readWorkbook.ts')).readWorkbook(files.value) : files;
  }
  const file = decodeBytes(bytes);
  if ('error' in file && file.legible === '') return undefined;
  // Excel saves CSV in the code page of the system, which the file does not name.
  const text = 'error' in file ? new TextDecoder('windows-1252').decode(bytes) : file.text;
  const input = readInput(text, load);
  if (!input.ok || input.value.format !== 'hosts') return undefined;
  if (!('error' in file)) return succeed({ text, remarks: [] });
  // In a script other than Latin, whole words consist of bytes outside ASCII.
  if (/[^\t-~]{3}/.test(text)) return fail(file.error);
  return succeed({ text, remarks: ['The file is not UTF-8, and was read as Western European (Windows-1252).'] });
}
