import type { ElementId } from '#core/model/element.ts';
import { activeHosts, Mount, Service } from '#kinds/common/index.ts';
import type { Analysis } from './analysis.ts';
import type { DescriptionSection } from './describeTopology.ts';

/** The statements about an imported design that no longer hold if its placeholders have other values. */
export function uncertainStatements(
  analysis: Analysis,
  describe: (analysis: Analysis) => readonly string[],
): ReadonlySet<string> {
  const uncertain = new Set<string>();
  const own = analysis.variants.length > 0 ? describe(analysis) : [];
  for (const variant of analysis.variants) {
    const others = new Set(describe(variant));
    for (const statement of own) if (!others.has(statement)) uncertain.add(statement);
  }
  return uncertain;
}

/** The elements that run elsewhere, fail or are fenced differently if the placeholders have other values. */
export function uncertainElements(analysis: Analysis): readonly ElementId[] {
  const { index, variants } = analysis;
  const movable = new Set([...index.all(Mount), ...index.all(Service)].map(({ id }) => id));
  const stateOf = (id: ElementId, one: Analysis): string => {
    const { failed, fenced, revoked } = one.simulation;
    const element = movable.has(id) ? (one.index.find(Mount, id) ?? one.index.find(Service, id)) : undefined;
    const hosts = element ? activeHosts(element, one).toSorted() : [];
    return [failed.has(id), fenced.has(id) || revoked.has(id), ...hosts].join();
  };
  return index.elements
    .map(({ id }) => id)
    .filter((id) => variants.some((variant) => stateOf(id, variant) !== stateOf(id, analysis)));
}

const MARK = '(assumed)';

const UNCERTAIN_NOTE = `Statements marked ${MARK} depend on placeholders for values that the imported files do not specify.`;

function markIfUncertain(statement: string, uncertain: ReadonlySet<string>): string {
  return uncertain.has(statement) ? `${statement} ${MARK}` : statement;
}

/** Marks the uncertain sentences, and explains the mark in a last section. */
export function markUncertain(
  sections: readonly DescriptionSection[],
  uncertain: ReadonlySet<string>,
): readonly DescriptionSection[] {
  if (uncertain.size === 0) return sections;
  return [
    ...sections.map(({ title, sentences }) => ({
      title,
      sentences: sentences.map((one) => markIfUncertain(one, uncertain)),
    })),
    { title: 'Unknown values', sentences: [UNCERTAIN_NOTE] },
  ];
}
