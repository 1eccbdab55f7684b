import { fileRuleOf, rulesOf, type Row } from './catalogueRows.ts';

/** The mistakes that no design can show: what the files always say, and what to look at on the machines. */
export function printManualChecks(rows: readonly Row[]): string {
  const written = rows.flatMap(({ id, answer }) =>
    'written' in answer ? [`- **${id}**: ${answer.written} Tested by \`${answer.test}\`.`] : [],
  );
  const preflight = rows.flatMap(({ id, answer }) =>
    'preflight' in answer ? [`- **${id}**: ${answer.preflight} *Why there is no rule:* ${answer.because}`] : [],
  );
  const inDesign = rows.filter(({ answer }) => rulesOf(answer).length > 0).length;
  const inFiles = rows.filter(({ answer }) => fileRuleOf(answer)).length;
  const counts = `Of ${rows.length} [known mistakes](rows), the [rules](README.md) detect ${inDesign} in a design and ${inFiles} in imported files.`;
  return [
    counts,
    '',
    '## Check on the hosts',
    '',
    ...preflight,
    '',
    '## Prevented by the generated files',
    '',
    ...written,
  ].join('\n');
}
