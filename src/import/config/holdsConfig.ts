import { hostListForm } from '../hostList.ts';
import { cleanText } from './cleanText.ts';
import { SCRIPT_IN_FOLDER } from './commandList.ts';
import { COMMAND_FORMATS } from './programs.ts';
import { removeQuoting } from './removeQuoting.ts';
import { scanText } from './scanText.ts';

/** A file or a paste. */
export interface ConfigText {
  readonly name: string;
  readonly text: string;
  /** Why the file could not be opened, as a sentence. Its text is empty then. */
  readonly error?: string | undefined;
  /** True if the file was found in a folder or archive, where it may be a script or note that only quotes configuration. */
  readonly isFound?: boolean;
  /** Its place among the files that the user gave, in whose order commands are applied. By default, its place in the list. */
  readonly position?: number;
}

/** Matches the names of backups that editors and package managers leave beside a file. */
const BACKUP = /(?:~|\.(?:bak|old|orig|save|swp|disabled|example|rpm(?:new|save|orig)|dpkg-\w+|ucf-\w+))$/;
const DOCUMENTATION = /\.(?:md|rst|ya?ml|html)$/;
const SEPARATELY = 'To import it, give the file separately.';
/** The number of characters used to detect a format. It covers leading comments, and the log that multipath prints before its maps. */
const DETECTED_LENGTH = 200_000;

/** Whether a file contains configuration in a known format. */
export function holdsConfig(file: ConfigText): boolean {
  return reasonToSkip(file) === undefined;
}

/** Why a file is not read at all. Undefined if it is read. */
export function reasonToSkip({ name, text, error, isFound = false }: ConfigText): string | undefined {
  if (error !== undefined) return error;
  if (isFound && BACKUP.test(name)) return 'It has the name of a backup or an example.';
  if (isFound && DOCUMENTATION.test(name))
    return 'Documentation and YAML files in a folder or an archive are not read.';
  const start = cleanText(text.slice(0, DETECTED_LENGTH));
  const { sections, commands, programs, otherText } = scanText(name, removeQuoting(start), isFound);
  const hasCommands = [...COMMAND_FORMATS.keys()].some((program) => programs.has(program));
  const unknown = (): string => {
    if (name.endsWith('.quorate.json')) return 'It is a design file. To get that design unchanged, open it on its own.';
    return hostListForm(text) === 'titled'
      ? 'It is a list of hosts. Open it on its own, after the import.'
      : 'It is not configuration in a known format.';
  };
  if (!isFound) return sections.length > 0 || hasCommands ? undefined : unknown();
  const firstOther = otherText.findIndex((line) => line !== '') + 1 || Number.POSITIVE_INFINITY;
  const isRead =
    sections.some(({ firstLine, host, format }) => firstLine < firstOther || host || format === 'multipath-list') ||
    commands.some(({ words, at }) => words.includes('create') && (at.line < firstOther || start.startsWith('#!')));
  if (isRead) return undefined;
  if (programs.has('pcs') || programs.has('crm')) return SCRIPT_IN_FOLDER;
  if (hasCommands) return `Its gluster commands do not start with the creation of a volume. ${SEPARATELY}`;
  return sections.length > 0 ? `It starts with text that is not configuration. ${SEPARATELY}` : unknown();
}
