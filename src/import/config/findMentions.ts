import { lineAt, type Section } from '#formats/config/source.ts';
import type { CommandList } from './commandList.ts';
import { APPLIED_CALL, OTHER_CALL } from './programs.ts';

const CALL = new RegExp(
  String.raw`(?<![\w/.-])(?:(?!g )(${APPLIED_CALL.replaceAll('(?= |$)', String.raw`\b`)})|(?!echo )(?:${OTHER_CALL}))`,
  'g',
);
/** An opening quotation mark, and the prompt or `sudo` between it and the program. */
const OPENING = /(?<!\w)(`+|["'“‘«]|<code>|\[code\])\s?(?:[#$] ?)?(?:sudo )?$/;
const CLOSING: Readonly<Record<string, string>> = {
  '“': '”',
  '‘': '’',
  '«': '»',
  '<code>': '</code>',
  '[code]': '[/code]',
};
/** A subcommand that tells a command from a phrase such as "a gluster volume with three bricks". */
const VERB =
  /^(?:create|update|meta|clone|promotable|master|delete|remove|add|(?:un|re)?set|(?:en|dis)able|move|migrate|ban|clear|(?:un)?(?:standby|manage)|online|maintenance|setup|(?:re)?start|stop|destroy|cleanup|refresh|defaults|primitive|group|ms|location|col+ocation|order|property|(?:rsc|op)_defaults|[a-z]+-brick|probe|detach|heal|rebalance|fence)$/;
const KEYWORD =
  /^(?:resource|stonith|constraint|cluster|node|configure|v|vol|volume|peer|op|params|monitor|promote|promoted|with|then|prefers|avoids|infinity|replica|arbiter|disperse|redundancy|transport|tcp|force|commit|on|off|auto|none|fixed|server)$/i;
/** A word that ends a command inside a sentence. */
const PROSE_WORD =
  /^(?:and|but|or|to|which|so|because|it|the|that|this|in|for|from|as|at|when|after|before|while|i|we|is|was|has|does|did|again|first|commands?|works?|worked|fails?|failed|gives?|gave|returns?|shows?|says?|-|–|—)$/i;
/** Words with which a sentence does not say that a command was run, or is to be run. */
const DOUBT =
  /\b(?:not|never|should|shall|could|would|can|cannot|may|might|if|whether|instead|try|want|plan|without|unless|suggest\w*|either|please|warning|error|hint|usage)\b|n['’]t\b|\?/i;
const FAILED = /^[^.]{0,40}\b(?:fail\w*|errors?|refused|rejected|no effect|(?:not|n['’]t) work\w*)\b/i;
/** The most lines that a quoted command spans. */
const MAX_QUOTED_LINES = 4;
/** The longest line that is searched. A paragraph is often one line. */
const MAX_LINE = 4_000;

/** The longest command without quotation marks. */
const MAX_UNQUOTED = 600;

export interface Mentions {
  /** For the index of each line that a quoted command continues on, the index of its first line. */
  readonly continued: ReadonlyMap<number, number>;
  /** The indexes of the lines with a command that may change the system. */
  readonly indexes: ReadonlySet<number>;
}

interface Mention {
  readonly command: string;
  /** The offset after the command. */
  readonly end: number;
  /** False if the command may continue into the sentence. */
  readonly isDelimited: boolean;
}

/**
 * Adds the commands inside sentences to the list. `text` has only the prose, and `names` gives the words of all other lines.
 * A command is only listed if the sentence asks about it, advises it or says that it failed.
 */
export function findMentions(text: Section, list: CommandList, names: () => ReadonlySet<string>): Mentions {
  const [continued, indexes] = [new Map<number, number>(), new Set<number>()];
  let skipped = 0;
  /** The current sentence so far, without its commands. It may have started on an earlier line. */
  let sentence = '';
  for (const [index, whole] of text.lines.entries()) {
    const line = whole.slice(0, MAX_LINE);
    let position = skipped;
    let paragraph: string | undefined;
    skipped = Math.max(0, skipped - line.length - 1);
    for (const { index: start, 1: applied } of line === '' ? [] : line.matchAll(CALL)) {
      if (start < position) continue;
      paragraph ??= text.lines
        .slice(index, index + MAX_QUOTED_LINES)
        .map((one) => one.slice(0, MAX_LINE))
        .join('\n');
      const mention = readQuoted(paragraph, start) ?? readUnquoted(line, start, names);
      const { command, end } = mention;
      if (
        applied !== undefined &&
        !command
          .split(/\s+/, 7)
          .slice(2)
          .some((word) => VERB.test(word))
      )
        continue;
      sentence = lastSentenceOf(`${sentence} ${line.slice(position, start)}`);
      position = end;
      const obstacle =
        applied === undefined ? undefined : obstacleTo(mention, sentence, paragraph.slice(end, end + 400));
      if (!list.add(command.replace(/\\?\n/g, ' '), lineAt(text, index, command), obstacle)) continue;
      indexes.add(index);
      skipped = Math.max(0, end - line.length - 1);
      for (let next = 1; next < command.split('\n').length; next += 1) continued.set(index + next, index);
    }
    const tail = line.slice(position).trimEnd();
    sentence = line === '' || /[.!?:]$/.test(tail) ? '' : lastSentenceOf(`${sentence} ${tail}`);
  }
  return { continued, indexes };
}

function lastSentenceOf(text: string): string {
  return (
    text
      .split(/[.!?] /)
      .at(-1)
      ?.slice(-400) ?? ''
  );
}

function readQuoted(paragraph: string, start: number): Mention | undefined {
  const opening = OPENING.exec(paragraph.slice(Math.max(0, start - 20), start))?.[1];
  if (opening === undefined) return undefined;
  const closing = CLOSING[opening] ?? opening;
  let end = paragraph.indexOf(closing, start);
  // The same quotation marks may enclose a value: "pcs resource update fs options="ro,noatime"".
  while (end > 0 && closing === opening && paragraph[end - 1] === '=') {
    const inner = paragraph.indexOf(closing, end + 1);
    end = inner < 0 ? inner : paragraph.indexOf(closing, inner + 1);
  }
  return end < 0
    ? undefined
    : {
        command: paragraph.slice(start, end).replace(/(?<=\w)[.,]$/, ''),
        end: end + closing.length,
        isDelimited: true,
      };
}

/** Reads up to punctuation or an English word. The end is certain if the last words are settings, keywords or known names. */
function readUnquoted(line: string, start: number, names: () => ReadonlySet<string>): Mention {
  const words: string[] = [];
  let end = start;
  for (const { 0: word, index } of line.slice(start, start + MAX_UNQUOTED).matchAll(/(?:[^\s"]|"[^"]*")+/g)) {
    const isOptionValue = /^\w+\.[\w.-]+$/.test(words.at(-1) ?? '') && words.includes('set');
    if (PROSE_WORD.test(word) || (word === 'on' && !isOptionValue) || word.startsWith('(')) break;
    const bare = /^-?inf:$/i.test(word) ? word : word.replace(/[.,:;!?)]{1,3}$/, '');
    words.push(bare);
    end = start + index + bare.length;
    if (bare !== word) break;
  }
  if (/^(?:then|with)$/.test(words.at(-1) ?? '')) words.pop();
  const unsure = words.slice(Math.max(1, words.findLastIndex((word) => /=|:\//.test(word)) + 1));
  const isDelimited = unsure.every(
    (word) => !/^[a-z]+$/i.test(word) || VERB.test(word) || KEYWORD.test(word) || names().has(word),
  );
  return { command: words.join(' '), end, isDelimited: isDelimited && end - start < MAX_UNQUOTED - 1 };
}

function obstacleTo({ command, isDelimited }: Mention, before: string, after: string): string | undefined {
  const sentence = after.split(/\.(?:\s|$)|\n\n/, 1)[0] ?? '';
  if (FAILED.test(sentence)) return 'The sentence says that this command failed, so it was not applied.';
  if (DOUBT.test(before) || /^[^,\n]*\?|\b(?:if|unless)\b/.test(sentence))
    return 'The sentence does not say that this command was run, so it was not applied. To apply it, put it on a line of its own.';
  if (/<[\w -]+>|\.\.\.|…/.test(command)) return 'This command is incomplete, so it was not applied.';
  return isDelimited
    ? undefined
    : 'It is not clear where this command ends, so it was not applied. To apply it, put it on a line of its own.';
}
