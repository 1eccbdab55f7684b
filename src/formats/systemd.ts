import { strToU8 } from 'fflate';

/** One word of a list in a unit file: in double quotes where needed, with specifiers kept literal (systemd.syntax(7)). */
export function quoteSystemd(word: string): string {
  const literal = word.replaceAll('%', '%%');
  if (/^[A-Za-z0-9/_.,:=+@%-]+$/.test(literal)) return literal;
  const escaped = literal
    .replaceAll('\\', '\\\\')
    .replaceAll('"', '\\"')
    .replace(/\p{Cc}/gu, (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`);
  return `"${escaped}"`;
}

/** One argument of a command line, where systemd also expands variables (systemd.service(5)). */
export function quoteSystemdArgument(word: string): string {
  return quoteSystemd(word.replaceAll('$', () => '$$'));
}

/** A text as part of a unit name (systemd.unit(5), "String escaping"). */
export function escapeUnitName(text: string): string {
  const escapeBytes = (char: string): string =>
    [...strToU8(char)].map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
  return text.replace(/^\.|[^\w:./]/gu, escapeBytes).replaceAll('/', '-');
}

/** The name of the mount unit for a path below the root directory. */
export function mountUnitName(path: string): string {
  const relative = path
    .split('/')
    .filter((name) => name !== '' && name !== '.')
    .join('/');
  return `${escapeUnitName(relative)}.mount`;
}
