import type { Release } from '../../e2e/support/releases.ts';

/**
 * One call of the command line, in a folder with the release's files and with these: `broken.json` (an error that has a fix)
 * and `graph.dot`. `out` is free for what the call writes.
 */
export interface Call {
  /** The arguments, separated by blanks. */
  readonly line: string;
  /** The file for standard input. */
  readonly input?: string;
  /** Regular expressions that its output, messages and written files match together; they show that the flags took effect. */
  readonly shows?: readonly string[];
  /** Regular expressions that they do not match. */
  readonly hides?: readonly string[];
}

const PAIR = 'templates/drbd-single-primary.quorate.json';
const WAIVERS = 'waivers-and-options.quorate.json';

/** Every command, flag and exit code. Only recording reads this list; tests replay the calls that were recorded. */
export function callsFor({ designs }: Release): readonly Call[] {
  const templates = designs.flatMap((path) => /^templates\/(.*)\.quorate\.json$/.exec(path)?.[1] ?? []);
  return [
    { line: '--version', shows: ['^\\d+\\.\\d+\\.\\d+'] },
    { line: '--help', shows: ['quorate bundle'] },
    { line: 'check --help', shows: ['--dry-run'] },
    { line: 'templates', shows: templates.map((id) => `^${id}$`) },
    { line: 'new nas' },
    { line: 'new groupware --output out/design.json', shows: ['"gluster-volume"'] },
    { line: `render ${PAIR} --view everything`, shows: ['Master', 'Slave'] },
    {
      line: 'render - --format dot --style docs --only alice --view storage',
      input: PAIR,
      shows: ['Master'],
      hides: ['Slave'],
    },
    { line: `render ${PAIR} --style workbench --theme dark --view replication -o out/x.dot`, shows: ['bgcolor'] },
    { line: `render ${PAIR} --view network --theme light --background theme --format svg`, hides: ['>active server<'] },
    {
      line: `render ${PAIR} --view services --background transparent --title --legend -o out/x.svg`,
      shows: ['>DRBD, single-primary</text>', '>active server<'],
    },
    { line: `render ${WAIVERS} --view power` },
    { line: `simulate ${PAIR}`, shows: ['alice'], hides: ['fenced'] },
    { line: `simulate ${PAIR} --fail alice,bob`, shows: ['fence'] },
    { line: `check ${WAIVERS} --format text`, shows: ['3 waived'] },
    { line: `check ${WAIVERS} --format sarif` },
    { line: 'check - --format json', input: 'broken.json', shows: ['drbd/dual-primary-needs-protocol-c'] },
    {
      line: 'check broken.json --format sarif',
      shows: [
        '"uri": "broken.json"',
        '"level": "error"',
        '"element/v1": "drbd/dual-primary-needs-protocol-c drbd-data"',
      ],
    },
    { line: 'check broken.json --fix --dry-run', shows: ['drbd/dual-primary-needs-protocol-c'] },
    { line: 'check broken.json --fix -o out/fixed.json', shows: ['"protocol": "C"'] },
    { line: 'check missing.json' },
    { line: 'check broken.json --no-such-flag' },
    { line: 'rules --format json' },
    { line: 'rules drbd protocol --format text', shows: ['drbd/dual-primary-needs-protocol-c'], hides: ['^gluster/'] },
    { line: 'explain drbd/dual-primary-needs-protocol-c', shows: ['Remedy'] },
    { line: 'import graph.dot -o out/design.json', shows: ['"drbd-resource"'] },
    { line: 'bundle broken.json -o out/bundle' },
    { line: `bundle ${PAIR} -o -` },
    { line: `bundle ${PAIR} -o out/bundle.zip` },
    ...designs.map((path) => ({ line: `bundle ${path} -o out/bundle` })),
  ];
}
