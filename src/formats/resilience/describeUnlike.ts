import { isSameValue } from '#core/model/isSameValue.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { unspecifiedDomains } from './reportSections.ts';

interface NamedReport {
  readonly name: string;
  readonly report: ResilienceReport;
}

/** What favors one of several designs although it does not make it better. Each design keeps its own figures in a comparison. */
export function describeUnlike(designs: readonly NamedReport[]): readonly string[] {
  const isSpecified = (sort: string): boolean =>
    designs.some(({ report }) => !unspecifiedDomains(report).includes(sort));
  const [first] = designs;
  return designs.flatMap(({ name, report }) => {
    const lacking = unspecifiedDomains(report).filter(isSpecified);
    return [
      first && !isSameValue(report.assumptions, first.report.assumptions)
        ? `The assumptions differ between ${first.name} and ${name}.`
        : [],
      lacking.length > 0 ? `Failures of ${joinNames(lacking)} are not counted for ${name}, which specifies none.` : [],
      report.unknownClasses.length > 0
        ? `The figures of ${name} leave out hardware that the imported files do not describe.`
        : [],
    ].flat();
  });
}
