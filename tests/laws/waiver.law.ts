// A waiver changes no fact.
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { waiveFinding } from '../../src/core/edits/waive.ts';
import type { Design } from '../../src/core/model/design.ts';
import { UNKNOWN_VALUE_RULE } from '../../src/core/model/unknownFields.ts';
import { failureRows } from '../../src/document/failureRows.ts';
import { summaryBlocks } from '../../src/document/summaryBlocks.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { allOf } from './designFacts.ts';
import type { Law } from './laws.ts';
import { documentFacts, reportOf } from './reportOf.ts';

/** Waiving this rule states that the placeholders of an import are the real values. It accepts no risk, and is the only way to confirm them. */
const isRisk = ({ ruleId }) => ruleId !== UNKNOWN_VALUE_RULE;

export const law: Law = (design) => {
  const kept = Object.entries(design.waivers).filter(([, waiver]) => !isRisk(waiver));
  const open =
    kept.length === Object.keys(design.waivers).length ? design : { ...design, waivers: Object.fromEntries(kept) };
  const findings = engine.analyze(open).findings.filter(isRisk);
  if (findings.length === 0) return [];
  const waived = findings.reduce((one, finding) => waiveFinding(finding, 'Accepted')(one, () => ''), open);
  const [before, after] = [open, waived].map(factsOf);
  return Object.keys(before!).flatMap((name) => (before![name] === after![name] ? [] : `Waivers change ${name}.`));
};

function factsOf(design: Design): Record<string, string> {
  const print = (value: unknown) => JSON.stringify(value, (key, one) => (key === 'waived' ? undefined : one));
  const fail = allOf(design, Server).map(({ id }) => id);
  const facts = documentFacts(design, { maxRtoSeconds: 600 });
  return {
    'the simulation': print(simulateDesign(design, { fail: fail.slice(0, 1) })),
    'the figures': print(reportOf(design)),
    'the summary and the goal': print(summaryBlocks(facts).after),
    'the failures in the document': print(failureRows(facts)),
  };
}
