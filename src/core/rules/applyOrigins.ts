import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';
import type { SourceLine } from '../model/imported.ts';
import type { Finding, Rule } from './rule.ts';

/** Adds the source line to each finding of an imported design. */
export function applyOrigins(
  findings: readonly Finding[],
  rules: readonly Rule[],
  index: DesignIndex,
): readonly Finding[] {
  if (!index.design.imported) return findings;
  const fieldsOf = new Map(rules.map(({ id, originFields }) => [id, originFields]));
  return findings.map((finding) => {
    const named = [finding.elementId, ...finding.related].flatMap((id) => index.get(id) ?? []);
    const origin = finding.origin ?? originOf(named, fieldsOf.get(finding.ruleId) ?? []);
    return origin ? { ...finding, origin } : finding;
  });
}

function originOf(named: readonly ElementBase[], paths: readonly string[]): SourceLine | undefined {
  const [ofField] = paths.flatMap((path) => {
    const [type, field = ''] = path.split('.');
    return named.flatMap((element) => (element.type === type && element.imported?.fields?.[field]) || []);
  });
  const found = ofField ?? named[0]?.imported;
  return found && { file: found.file, line: found.line, text: found.text };
}
