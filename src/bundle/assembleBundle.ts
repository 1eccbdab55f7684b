import { strToU8 } from 'fflate';
import { shownTitle, TARGET_OS, type Design } from '../core/model/design.ts';
import { VERSION } from '../core/model/version.ts';
import type { Finding, Severity } from '../core/rules/rule.ts';
import { plainFindings } from '../formats/findings/printFindings.ts';
import { escapeMarkdown } from '../formats/markdown.ts';
import { sha256 } from '../formats/sha256.ts';
import type { BundleEntry } from './files/bundleEntry.ts';
import type { ConfigFile } from './files/configFragment.ts';
import { printReadme } from './printReadme.ts';

const HEADINGS: Readonly<Record<Severity, string>> = { error: 'Errors', warning: 'Warnings', info: 'Recommendations' };

/** The findings as Markdown, worst first, with the reasons of the waived ones. */
function printReport(title: string, findings: readonly Finding[]): string {
  const standing = findings.filter((finding) => finding.waived === undefined);
  const waived = findings.filter((finding) => finding.waived !== undefined);
  const sections = (['error', 'warning', 'info'] as const).flatMap((severity) => {
    const some = standing.filter((finding) => finding.severity === severity);
    return some.length === 0 ? [] : [`## ${HEADINGS[severity]}`, '', ...some.map(printFinding), ''];
  });
  const accepted = waived.map(
    (finding) => `${printFinding(finding)}\n  Reason: ${escapeMarkdown(finding.waived ?? '')}`,
  );
  return [
    `# Findings: ${escapeMarkdown(title)}`,
    '',
    ...(standing.length === 0 ? ['No open findings.', ''] : sections),
    ...(accepted.length === 0 ? [] : ['## Waived', '', ...accepted, '']),
  ].join('\n');
}

function printFinding(finding: Finding): string {
  const sources = finding.sources.map((source) => escapeMarkdown(source.title)).join('; ');
  const source = sources === '' ? '' : ` (${sources})`;
  return `- **${escapeMarkdown(finding.elementName)}** · \`${finding.ruleId}\`: ${escapeMarkdown(finding.message)} ${escapeMarkdown(finding.remedy)}${source}`;
}

/** Pictures of the figure, as far as the shell can paint them. */
export interface BundleImages {
  readonly svg?: string;
  readonly png?: Uint8Array;
}

/** What a bundle is made of. */
export interface BundleContents {
  readonly design: Design;
  /** The design as a file. */
  readonly designText: string;
  readonly findings: readonly Finding[];
  readonly files: readonly ConfigFile[];
  /** How many rules have judged the design. */
  readonly rules: number;
  /** The figure as DOT text. */
  readonly dot: string;
  /** `later` for a bundle to be read only: README speaks of pictures that are painted for the finished one. */
  readonly pictures: BundleImages | 'later';
  /** Told how many of how many files have their checksum. */
  readonly onChecksum?: (done: number, total: number) => void;
}

/**
 * Puts the bundle together: README, design, figure, findings, the files of all hosts, and a list of checksums. Paths are
 * relative to the bundle's folder; the same contents give the same entries, sorted by path.
 */
export function assembleBundle(contents: BundleContents): BundleEntry[] {
  const { design, designText, findings, files, dot } = contents;
  const isLater = contents.pictures === 'later';
  const { svg, png }: BundleImages = contents.pictures === 'later' ? {} : contents.pictures;
  const title = shownTitle(design);
  const configs = files.map(({ path, lines, executable }) => ({
    path,
    content: lines.map((line) => `${line.text}\n`).join(''),
    executable,
  }));
  const readme = printReadme({
    title,
    targetOs: TARGET_OS[design.targetOs],
    files,
    findings,
    hasSvg: isLater || svg !== undefined,
  });
  const entries: BundleEntry[] = [
    ...configs,
    textEntry('README.md', readme),
    textEntry('design.quorate.json', designText),
    textEntry('diagram/design.dot', dot),
    ...(svg === undefined ? [] : [textEntry('diagram/design.svg', svg)]),
    ...(png === undefined ? [] : [{ path: 'diagram/design.png', content: png, executable: false }]),
    textEntry('report/validation.md', printReport(title, findings)),
    textEntry('report/validation.json', `${JSON.stringify(plainFindings(findings), null, 2)}\n`),
  ].sort((a, b) => (a.path < b.path ? -1 : 1));
  return [textEntry('MANIFEST.sha256', printManifest(entries, contents)), ...entries];
}

function textEntry(path: string, content: string): BundleEntry {
  return { path, content, executable: false };
}

/** In the form that `sha256sum -c` reads, which passes over lines with `#`. */
function printManifest(entries: readonly BundleEntry[], { design, rules, onChecksum }: BundleContents): string {
  const made = `# Quorate ${VERSION}, ${rules} rules, for ${TARGET_OS[design.targetOs]}\n`;
  const sums = entries.map(({ path, content }, at) => {
    const sum = sha256(typeof content === 'string' ? strToU8(content) : content);
    onChecksum?.(at + 1, entries.length);
    return `${sum}  ${path}\n`;
  });
  return made + sums.join('');
}
