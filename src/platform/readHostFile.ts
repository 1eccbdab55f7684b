import { fail, succeed, type Result } from '#core/result.ts';
import { isZip, readZip } from '#import/config/readZip.ts';
import { readInput, type DesignLoader } from '#import/readInput.ts';
import { decodeFile } from './decodeFile.ts';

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
  const decoded = decodeFile(bytes);
  if (!decoded.ok && !decoded.error.includes('Save it as UTF-8')) return undefined;
  const text = decoded.ok ? decoded.value.text : new TextDecoder('windows-1252').decode(bytes);
  const input = readInput(text, load);
  if (!input.ok || input.value.format !== 'hosts') return undefined;
  if (decoded.ok) return succeed({ text, remarks: [] });
  // Excel saves CSV in the code page of the system. Other scripts than Latin have whole words of other bytes than ASCII.
  if (/[^\t-~]{3}/.test(text)) return fail(decoded.error);
  return succeed({ text, remarks: ['The file is not UTF-8, and was read as Western European (Windows-1252).'] });
}
