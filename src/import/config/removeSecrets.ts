/** What replaces a secret. */
export const REMOVED = 'REMOVED';

const NAME = String.raw`[\w.-]{0,40}(?:passw(?:or)?d|passphrase|secret|community|api_?key|access_?key|auth_?key|token|pwd|cookie|hexadecimal_kg|(?<![a-z])pass(?![a-z]))[\w.-]{0,40}`;
const SECRET_NAME = new RegExp(`^${NAME}$`, 'i');
const QUOTED = String.raw`\\"[^"\n]*"|"(?:[^"\\\n]|\\.){0,2000}"|'[^'\n]*'|&quot;[^"\n]{0,2000}?&quot;`;
/** Ends at white space, at the next option of a list, or at the quote that closes the text around it. */
const BARE = String.raw`(?:[^\s"'<,]|<(?!/)|,(?![\w-]{1,40}=)|["'](?![\s/>,;\]]|$)){1,2000}`;

/** Each pattern captures the text before the secret and the name of the setting. The rest of the match is the secret. */
const PATTERNS: readonly RegExp[] = [
  String.raw`((?<!=)"(${NAME})=)[^"\n]*(?=")`,
  String.raw`((?<!=)'(${NAME})=)[^'\n]*(?=')`,
  String.raw`((?<![\w.-])(${NAME})[ \t]{0,20}=[ \t]?)(?![ \t][\w-]+=)(?:${QUOTED}|${BARE})`,
  String.raw`((shared-secret)[ \t]{1,200})(?:"(?:[^"\\\n]|\\.){0,2000}"|[^\s;]+)`,
  String.raw`((shared-secret)[ \t]{0,200}\n\s{0,200})(?:"[^"\n]*"|[^\s;#]+)(?=[ \t]{0,200};)`,
  String.raw`(^[ \t]{0,200}([\w.-]{0,40}(?:passw(?:or)?d|secret)[\w.-]{0,40}):[ \t])[^\n]+`,
  String.raw`(\bset \S{1,200} ([\w.-]{0,40}password) )\S+`,
  String.raw`(<name>(${NAME})</name>\s{0,200}<value>)[^<]+`,
  String.raw`((://)[^\s/:@"']{1,100}:)[^\s/"']{1,200}(?=@)`,
].map((source) => new RegExp(source, 'gim'));

/** A secret that was removed: the name of its setting and the number of its line. */
export interface RemovedSecret {
  readonly name: string;
  readonly line: number;
}

/** Whether a setting of this name holds a secret. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name);
}

/** Replaces passwords and other secrets before anything else reads the text. Line numbers stay the same. */
export function removeSecrets(original: string): { readonly text: string; readonly secrets: readonly RemovedSecret[] } {
  const secrets = new Map<string, RemovedSecret>();
  let text = original;
  const replace = (
    pattern: RegExp,
    rewrite: (match: RegExpExecArray) => readonly [string, string] | undefined,
  ): void => {
    const parts: string[] = [];
    let [end, line] = [0, 1];
    for (const match of text.matchAll(pattern)) {
      const [name, replacement] = rewrite(match) ?? [];
      if (name === undefined || replacement === undefined) continue;
      const before = text.slice(end, match.index);
      line += countLines(before);
      secrets.set(`${line} ${name}`, { name, line });
      parts.push(before, replacement, '\n'.repeat(countLines(match[0]) - countLines(replacement)));
      line += countLines(match[0]);
      end = match.index + match[0].length;
    }
    text = parts.join('') + text.slice(end);
  };
  replace(/<nvpair\s[^<]*/g, ([tag]) => {
    const name = /\sname\s{0,20}=\s{0,20}["']([^"']*)/.exec(tag)?.[1] ?? '';
    const value = /(\svalue\s{0,20}=\s{0,20})(?:"[^"]*"|'[^']*')/;
    return isSecretName(name) ? [name, tag.replace(value, `$1"${REMOVED}"`)] : undefined;
  });
  for (const pattern of PATTERNS) {
    replace(pattern, ([whole, start = '', name = '']) => {
      const quote = /^(?:\\?"|'|&quot;)/.exec(whole.slice(start.length))?.[0] ?? '';
      return [name === '://' ? 'password in a URL' : name, start + quote + REMOVED + quote];
    });
  }
  return { text, secrets: [...secrets.values()].sort((a, b) => a.line - b.line) };
}

function countLines(text: string): number {
  return text.split('\n').length - 1;
}
