import { APPLIED_CALL, OTHER_CALL, WRAPPER } from './programs.ts';

/** A line that may hold a command. */
export interface PromptedLine {
  /** `hash` is a lone `#`, which is the prompt of many tutorials but also starts a comment. */
  readonly prompt: 'shell' | 'hash' | 'none';
  /** The host that the prompt or an `ssh` command names. */
  readonly host: string | undefined;
  /** The line after its prompt. */
  readonly text: string;
}

/** Prompts that no configuration file resembles, so any text after them is a command. */
const CERTAIN = [
  /^(?:\([\w.-]+\) )?\[[\w.-]+@([\w.-]+)[^\]]*\] ?[#$]/,
  /^(?:\([\w.-]+\) )?[\w.-]+@([\w.-]+)(?::[^#$]*| [^\s#$]+ ?)?[#$]/,
  /^([\w.-]+):[~/][^\s#$>]* ?[#$>]/,
  /^()\$ /,
];
/** Other prompts. They count only before a known program. */
const POSSIBLE = [
  /^\[(?:[\w.-]+@)?([\w.-]+)[^\]]{0,80}\] ?[#$%>]? */,
  /^(?:[\w.-]+@)?([a-z][\w.-]*)(?:[: ][~/]\S{0,80})? ?[#$%>] */i,
  /^()➜ +(?:\S+ +(?:git:\S+ +(?:✗ )?)?)?/,
  /^()(?:[~/]\S{0,80} ?[#$%>]|(?:└─)?[$%>❯»]|└─#) */,
];
/** Words that guides put in a prompt in place of a host name. */
const NO_HOST =
  /^(?:root|user|admin|shell|(?:ba|z)?sh(?:-[\d.]+)?|all|both|any|node|host|server|primary|secondary|code)$/i;
const CRM_SHELL = /^crm\([^)]*\)(\w*)# ?/;
const GLUSTER_SHELL = /^gluster> ?/;
/** The number that `history` prints, or the marker of a list item. */
const NUMBERING = /^(?:\d{1,6}\*?\s+(?:[\d/-]{8,10} [\d:]{8}\s+)?|\d{1,3}[.)]\s+|[-*•]\s+)/;

const KNOWN_START = new RegExp(`^${WRAPPER}(?:${APPLIED_CALL}|${OTHER_CALL}|crm_mon$)`);
const LATER_CALL = new RegExp(String.raw`^[a-z][^"#]*(?:&&|\||;) ${WRAPPER}(?:${APPLIED_CALL})`);
const WRAPPED = new RegExp(`^${WRAPPER}`);

/** Separates a line from its prompt. A line without a prompt is returned only if it calls a known program, or if `isCommand` says so. */
export function readPrompt(raw: string, isCommand: boolean): PromptedLine | undefined {
  const line = raw.trim();
  const start = line.slice(0, 400);
  const after = (prompt: PromptedLine['prompt'], prefix: string, host?: string): PromptedLine => {
    const text = line.slice(prefix.length).trim();
    return { prompt, host: WRAPPED.exec(text.slice(0, 400))?.[1] ?? (host || undefined), text };
  };
  const [crm, level] = CRM_SHELL.exec(start) ?? [];
  if (crm) return { prompt: 'shell', host: undefined, text: `crm ${level} ${line.slice(crm.length)}` };
  if (GLUSTER_SHELL.test(start)) return { prompt: 'shell', host: undefined, text: line.replace('>', ' ') };
  for (const pattern of CERTAIN) {
    const [prefix, host] = pattern.exec(start) ?? [];
    if (prefix) return after('shell', prefix, host);
  }
  const callsKnown = (prefix: string): boolean => {
    const text = start.slice(prefix.length).trim().replace(/\s+/g, ' ');
    return KNOWN_START.test(text) || (text.includes(' ') && LATER_CALL.test(text));
  };
  if (start.startsWith('#')) return callsKnown('#') ? after('hash', '#') : undefined;
  if (isCommand || callsKnown('')) return after('none', '');
  const [numbering] = NUMBERING.exec(start) ?? [];
  if (numbering && callsKnown(numbering)) return after('none', numbering);
  for (const pattern of POSSIBLE) {
    const [prefix, host = ''] = pattern.exec(start) ?? [];
    if (prefix && callsKnown(prefix)) return after('shell', prefix, NO_HOST.test(host) ? undefined : host);
  }
  return undefined;
}
