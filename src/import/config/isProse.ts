import { FORMATS, type SectionFormat } from './formats.ts';

const COMMON_WORD =
  /(?:^|\s)(?:the|is|are|was|were|i|we|my|our|it|this|that|does|has|have|when|but|you|should|would|seems|looks)[,.:?!]?(?:\s|$)/i;

/** Status output that contains a sentence, such as the exit reason of a failed action. */
const STATUS_MESSAGE =
  /^\s*(?:Status: (?:Transport endpoint|Brick|Socket) is not |There are no active volume tasks|\S.* - Is in split-brain\s*$|(?:\* )?\S+ (?:\S+-interval )?\w+ on \S+ (?:returned '|could not be executed \()|(?:\* )?\S+_\d+ on \S+ '|(?:\* )?Stack: \w+ \()/;

/** Whether a line reads as an English sentence outside its quotes and its comment. */
export function isSentence(line: string): boolean {
  if (STATUS_MESSAGE.test(line.slice(0, 400))) return false;
  const text = line.slice(0, 400).replace(/"[^"]*"?|[=:]\s*'[^']*'?|(?:^|\s)#.*/g, '');
  return COMMON_WORD.test(text) && text.trim().split(/\s+/).length >= 4 && !/^\s*\S+\s*=|[{\\]\s*$/.test(text);
}

/** Whether a line outside any section is ordinary writing, as opposed to output, a log or a file in an unknown format. */
export function isPlainText(line: string): boolean {
  const text = line.slice(0, 400).trim();
  if (/^(?:\w{3} +\d+ \d\d:\d\d|\[? *\d[\d.:T-]{5,}|(?:error|warning): )/i.test(text)) return false;
  if (isSentence(text) || !/[\p{L}\d]/u.test(text)) return !/^[{}\]]/.test(text);
  // A short phrase has no columns, assignments or brackets, and is not a name with a value.
  return (
    !/[=<>{}|\t]|\S {2,}\S.* {2,}\S|;$|^[/\d]\S*[/.:]\S|^[\w .-]{1,30}: +\S+$/.test(text) &&
    /^[^a-z]|[.?!:]$|^[a-z ,']+$/.test(text)
  );
}

/** Whether a line between or after the statements of a format is other text, such as a question or a log message. */
export function isProse(format: SectionFormat, line: string): boolean {
  const text = line.trim();
  // Keep the end of a long line too, because it can be decisive, as a final semicolon is.
  const ends = text.length > 400 ? `${text.slice(0, 300)} ${text.slice(-100)}` : text;
  // Some states that gluster prints are sentences, such as "Peer is connected and Accepted".
  if (format === 'gluster-text' && /^Stat(?:e|us): /.test(text)) return false;
  return !FORMATS[format].statement?.test(ends) || isSentence(text);
}
