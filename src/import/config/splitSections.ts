import { formatOfLine, formatOfPath, isConfirmed, type Format } from './formats.ts';
import type { Section } from '../../formats/config/source.ts';

/** A section and its format. It has none if its text was not recognized. */
export interface DetectedSection extends Section {
  readonly format: Format | undefined;
}

/** The header that `head`, `tail` and the collection script print: `==> host:/path <==`. */
const HEADER = /^==> (?:([\w.-]+):(?=\S))?(.+) <==$/;
const PROMPTS = [
  /^\[[\w.-]+@([\w.-]+)[^\]]*\] ?[#$](.*)$/,
  /^[\w.-]+@([\w.-]+)(?::[^#$]*| [^\s#$]+ ?)?[#$](.*)$/,
  /^([\w.-]+):[~/]\S* ?[#$>](.*)$/,
  /^()\$ (.*)$/,
  // Anything else after a hash sign is a comment.
  /^()# ?((?:sudo )?(?:cat \S+|drbdadm dump.*|crm conf\w* show|pcs (?:config|cluster cib).*|cibadmin -.*|gluster v\w* info.*|lsblk -.*|multipath -l.*))$/,
];
const CRMSH_PROMPT = /^\s*crm\([^)]*\)\w*# ?(?:show\s*$)?/;
const BRACED: ReadonlySet<Format | undefined> = new Set(['drbd', 'corosync', 'multipath-conf', 'lsblk']);

interface Block extends Omit<Section, 'lines'> {
  readonly lines: string[];
}

/** Splits a text at prompts, headers and code fences, and wherever its format changes. */
export function splitSections(file: string, text: string): readonly DetectedSection[] {
  let block: Block = { file, path: file, host: undefined, firstLine: 1, lines: [] };
  const blocks = [block];
  for (const [index, raw] of text.split('\n').entries()) {
    const start = raw.slice(0, 400).trim();
    const [, host, rest] = HEADER.exec(start) ?? PROMPTS.map((prompt) => prompt.exec(start)).find(Boolean) ?? [];
    if (rest === undefined && !start.startsWith('```')) {
      block.lines.push(raw.replace(CRMSH_PROMPT, ''));
      continue;
    }
    const path = (start.startsWith('==>') ? rest : /\bcat (\S+)$/.exec(rest ?? '')?.[1]) ?? file;
    // A command that creates a volume is itself the content.
    const isContent =
      formatOfLine(rest ?? '') === 'gluster-commands' || /^\s*gluster vol\w* (?:set|start) /.test(rest ?? '');
    const lines = isContent ? [raw.slice(raw.indexOf('gluster '))] : [];
    block = { file, path, host: host || block.host, firstLine: index + (isContent ? 1 : 2), lines };
    blocks.push(block);
  }
  // The name of a file says nothing about the text around its code blocks.
  return blocks.flatMap((one) =>
    splitByFormat(one, blocks.length === 1 || one.path !== file ? formatOfPath(one.path) : undefined),
  );
}

function splitByFormat(block: Block, expected: Format | undefined): DetectedSection[] {
  const starts: { index: number; format: Format | undefined }[] = [];
  let depth = 0;
  let closingTag: string | undefined;
  let prologue: number | undefined;
  for (const [index, line] of block.lines.entries()) {
    const text = line.trim();
    if (text === '' || text.startsWith('#')) continue;
    const current = starts.at(-1);
    if (closingTag === undefined && depth === 0) {
      const body = text.replace(/^<\?xml[^>]*>\s*/, '');
      const opening = openingOf(block.lines, index, body);
      if (opening === 'prologue') prologue ??= index;
      if (opening === 'prologue' || (prologue !== undefined && !opening)) continue;
      const format = opening ?? (current ? undefined : expected);
      if (!current || (format && startsSection(format, current.format))) {
        starts.push({ index: prologue ?? index, format });
      }
      prologue = undefined;
      if (opening === 'cib' || opening === 'gluster-xml') closingTag = `</${/\w+/.exec(body)?.[0]}>`;
    }
    if (closingTag !== undefined && text.includes(closingTag)) closingTag = undefined;
    if (BRACED.has(starts.at(-1)?.format)) depth = Math.max(0, depth + braceBalance(text));
  }
  if (prologue !== undefined) starts.push({ index: prologue, format: undefined });
  return starts.map(({ index, format }, at) => {
    const lines = block.lines.slice(index, starts[at + 1]?.index);
    return {
      ...block,
      lines,
      firstLine: block.firstLine + index,
      format: format && isConfirmed(format, block.path, lines) ? format : undefined,
    };
  });
}

/** What a line outside any braces opens: a format, or the declarations and comments before the root of an XML document. */
function openingOf(lines: readonly string[], index: number, text: string): Format | 'prologue' | undefined {
  if (text === '' || text.startsWith('<!')) return 'prologue';
  return formatOfLine(text === '{' ? (lines[index + 1] ?? '') : text);
}

function startsSection(format: Format, current: Format | undefined): boolean {
  if (format === 'cib' || format === 'gluster-xml' || format === 'lsblk') return true;

  return format !== current;
}

function braceBalance(text: string): number {
  const code = text.replace(/"[^"]*"/g, '').split('#', 1)[0] ?? '';
  return code.split('{').length - code.split('}').length;
}
