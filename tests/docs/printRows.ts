import { fileRuleOf, rulesOf, type Row } from './catalogueRows.ts';

const TITLES: Readonly<Record<string, string>> = {
  cluster: 'Corosync, Pacemaker, cluster filesystems',
  common: 'All deployments',
  'drbd-links': 'DRBD: names, links, fencing, quorum',
  'drbd-roles': 'DRBD: roles and disks',
  'gluster-clients': 'GlusterFS: bricks and clients',
  'gluster-volumes': 'GlusterFS: volumes and pools',
  nas: 'NAS',
  san: 'SAN',
};

/** The table of known mistakes and the rules that detect them. */
export function printCatalogue(rows: readonly Row[]): string {
  const answered = rows.filter(({ answer }) => rulesOf(answer).length > 0).length;
  const inFiles = rows.filter(({ answer }) => fileRuleOf(answer)).length;
  const head = [`${rows.length} mistakes: ${answered} detected in a design, ${inFiles} in imported files.`, ''];
  return [...head, ...chapters(rows).flatMap(([chapter, list]) => tableOf(chapter, list))].join('\n');
}

function tableOf(chapter: string, rows: readonly Row[]): string[] {
  const lines = rows.map(({ id, answer }) => {
    const rules = rulesOf(answer).map(linkOf).join(', ');
    if ('rule' in answer) return `| ${id} | ${rules} |`;
    const fileRule = fileRuleOf(answer);
    if (fileRule) return `| ${id} | in imported files: ${linkOf(fileRule)} |`;
    if ('merged' in answer) return `| ${id} | part of ${rules}: ${answer.because} |`;
    return `| ${id} | [${'written' in answer ? 'prevented by the generated files' : 'manual check'}](manual-checks.md) |`;
  });
  return [`## ${TITLES[chapter] ?? chapter}`, '', '| Mistake | Detected by |', '| --- | --- |', ...lines, ''];
}

/** The mistakes that no design can show: what the files always say, and what to look at on the machines. */
export function printManualChecks(rows: readonly Row[]): string {
  const written = rows.flatMap(({ id, answer }) =>
    'written' in answer ? [`- **${id}**: ${answer.written} Tested by \`${answer.test}\`.`] : [],
  );
  const preflight = rows.flatMap(({ id, answer }) =>
    'preflight' in answer ? [`- **${id}**: ${answer.preflight} *Why there is no rule:* ${answer.because}`] : [],
  );
  return ['## Check on the hosts', '', ...preflight, '', '## Prevented by the generated files', '', ...written].join(
    '\n',
  );
}

function chapters(rows: readonly Row[]): [string, Row[]][] {
  const names = [...new Set(rows.map(({ chapter }) => chapter))];
  return names.map((name) => [name, rows.filter(({ chapter }) => chapter === name)]);
}

function linkOf(ruleId: string): string {
  return `[${ruleId}](../../../src/kinds/${ruleId.replace('/', '/rules/')}/README.md)`;
}
