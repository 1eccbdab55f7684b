import { strToU8 } from 'fflate';
import type { Connection } from '#core/model/connection.ts';
import { shownTitle, TARGET_OS, type Design } from '#core/model/design.ts';
import type { ExampleValue } from '#core/model/exampleValue.ts';
import type { ElementNote } from '#core/model/listNotes.ts';
import { VERSION } from '#core/model/version.ts';
import type { Finding, Severity } from '#core/rules/rule.ts';
import { plainFindings } from '#formats/findings/printFindings.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { sha256 } from '#formats/sha256.ts';
import type { BundleEntry } from './files/bundleEntry.ts';
import type { ConfigFile } from './files/configFragment.ts';
import { filesWithSecrets } from './filesWithSecrets.ts';
import { printReadme } from './printReadme.ts';

const HEADINGS: Readonly<Record<Severity, string>> = { error: 'Errors', warning: 'Warnings', info: 'Recommendations' };

/** The findings as Markdown, most severe first, with the reason for each waiver. */
function printReport(title: string, findings: readonly Finding[]): string {
  const active = findings.filter((finding) => finding.waived === undefined);
  const waived = findings.filter((finding) => finding.waived !== undefined);
  const sections = (['error', 'warning', 'info'] as const).flatMap((severity) => {
    const some = active.filter((finding) => finding.severity === severity);
    return some.length === 0 ? [] : [`## ${HEADINGS[severity]}`, '', ...some.map(printFinding), ''];
  });
  const accepted = waived.map(
    (finding) => `${printFinding(finding)}\n  Reason: ${escapeMarkdown(finding.waived ?? '')}`,
  );
  return [
    `# Findings: ${escapeMarkdown(title)}`,
    '',
    ...(active.length === 0 ? ['No open findings.', ''] : sections),
    ...(accepted.length === 0 ? [] : ['## Waived', '', ...accepted, '']),
  ].join('\n');
}

function printFinding(finding: Finding): string {
  const sources = finding.sources.map((source) => escapeMarkdown(source.title)).join('; ');
  const source = sources === '' ? '' : ` (${sources})`;
  return `- **${escapeMarkdown(finding.elementName)}** · \`${finding.ruleId}\`: ${escapeMarkdown(finding.message)} ${escapeMarkdown(finding.remedy)}${source}`;
}

/** The diagram images that the platform can render. */
export interface BundleImages {
  readonly svg?: string;
  readonly png?: Uint8Array;
}

export interface BundleContents {
  readonly design: Design;
  readonly designText: string;
  readonly findings: readonly Finding[];
  readonly files: readonly ConfigFile[];
  /** The secrets that were taken out of the design. */
  readonly secrets?: readonly string[];
  /** The names of the elements with free-text options. */
  readonly withFreeValues?: readonly string[];
  /** The number of rules that checked the design. */
  readonly rules: number;
  readonly notes?: readonly ElementNote[];
  readonly connections?: readonly Connection[];
  readonly examples?: readonly ExampleValue[];
  readonly assumptions?: readonly string[];
  /** The diagram in DOT format. */
  readonly dot: string;
  /** `later` for a preview: the README refers to images that are rendered only for the final bundle. */
  readonly images: BundleImages | 'later';
  /** Reports checksum progress. */
  readonly onChecksum?: (done: number, total: number) => void;
}

/**
 * Assembles the bundle: README, design, diagram, findings, host files and checksums. Paths are relative to the bundle
 * folder. The output is deterministic and sorted by path.
 */
export function assembleBundle(contents: BundleContents): BundleEntry[] {
  const { design, designText, findings, files, dot } = contents;
  const isLater = contents.images === 'later';
  const { svg, png }: BundleImages = contents.images === 'later' ? {} : contents.images;
  const title = shownTitle(design);
  // Every host gets the same /etc/hosts, whose size grows with the number of hosts. Keep one copy in memory.
  const texts = new Map<string, string>();
  const configs = files.map(({ path, lines, executable }) => {
    const text = [...lines.map((line) => line.text), ''].join('\n');
    if (!texts.has(text)) texts.set(text, text);
    return { path, content: texts.get(text) ?? text, executable };
  });
  const others: BundleEntry[] = [
    ...configs,
    textEntry('design.quorate.json', designText),
    textEntry('diagram/design.dot', dot),
    ...(svg === undefined ? [] : [textEntry('diagram/design.svg', svg)]),
    ...(png === undefined ? [] : [{ path: 'diagram/design.png', content: png, executable: false }]),
    textEntry('report/validation.md', printReport(title, findings)),
    textEntry('report/validation.json', `${JSON.stringify(plainFindings(findings), null, 2)}\n`),
  ];
  const readme = printReadme({
    title,
    targetOs: TARGET_OS[design.targetOs],
    files,
    findings,
    withSecrets: filesWithSecrets(others, contents.secrets ?? []),
    withFreeValues: contents.withFreeValues ?? [],
    hasSvg: isLater || svg !== undefined,
    designNote: design.note,
    notes: contents.notes ?? [],
    connections: contents.connections ?? [],
    examples: contents.examples ?? [],
    assumptions: contents.assumptions ?? [],
  });
  const entries = [...others, textEntry('README.md', readme)].sort((a, b) => (a.path < b.path ? -1 : 1));
  return [textEntry('MANIFEST.sha256', printManifest(entries, contents)), ...entries];
}

function textEntry(path: string, content: string): BundleEntry {
  return { path, content, executable: false };
}

/** The checksum manifest, in the format of `sha256sum -c`, which ignores lines that start with `#`. */
function printManifest(entries: readonly BundleEntry[], { design, rules, onChecksum }: BundleContents): string {
  const made = `# Quorate ${VERSION}, ${rules} rules, for ${TARGET_OS[design.targetOs]}\n`;
  const known = new Map<BundleEntry['content'], string>();
  const sums = entries.map(({ path, content }, at) => {
    const sum = known.get(content) ?? sha256(typeof content === 'string' ? strToU8(content) : content);
    known.set(content, sum);
    onChecksum?.(at + 1, entries.length);
    return `${sum}  ${path}\n`;
  });
  return made + sums.join('');
}
