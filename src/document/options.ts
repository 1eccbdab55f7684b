import { groupBy } from '#core/model/groupBy.ts';
import type { Component, ServiceResilience } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { billOfMaterials } from '#engine/resilience/billOfMaterials.ts';
import { isStandby } from '#engine/resilience/subjects.ts';
import { worstServiceOf } from '#formats/resilience/downtimeDifferences.ts';
import { afterTakeover, formatCapacity, formatDuration } from '#formats/resilience/figures.ts';
import { stackOf } from '#kinds/common/index.ts';
import { storageOf } from './explainDesign.ts';
import type { Facts } from './facts.ts';
import { failureRows, reportedServices } from './failureRows.ts';
import { nameComponent } from './nameComponents.ts';
import { survivalOf, type Survival } from './survival.ts';

/** The most components or services that a cell or a sentence names. */
export const MAX_NAMED = 6;

/** What decides between designs. Each value comes from the function that gives it to the design's own document. */
export interface Option extends Survival {
  readonly name: string;
  readonly facts: Facts;
  /** False if no service works, so that nothing was simulated. */
  readonly works: boolean;
  readonly storage: readonly string[];
  readonly worst: ServiceResilience | undefined;
  /** Of the worst service, as unavailability. */
  readonly downtime: number | null;
  readonly withSiteLoss: number | null;
  readonly withTakeover: number | null;
  readonly withBoth: number | null;
  /** The single failures that can lose data, and what they lose. */
  readonly losses: readonly { readonly components: readonly Component[]; readonly dataAtRisk: string }[];
  readonly usableBytes: number | null;
  /** A design without sites has one. */
  readonly sites: number;
  /** The quantities to buy. */
  readonly hardware: ReadonlyMap<string, number>;
}

/** Designs of one name are numbered. */
export function optionsOf(all: readonly Facts[]): Option[] {
  const names = all.map(({ report }) => report.title);
  return all.map((facts, at) => {
    const { report, analysis } = facts;
    const name = names[at] ?? '';
    const worst = worstServiceOf({ ...report, services: report.services.filter((one) => one.availability !== null) });
    const most = (valueOf: (one: ServiceResilience) => number | null): number | null =>
      worst ? Math.max(...mainSubjects(report).map((one) => valueOf(one) ?? 0)) : null;
    const losses = failureRows(facts).filter(({ dataAtRisk }) => dataAtRisk !== 'none');
    return {
      ...survivalOf(facts),
      name: names.indexOf(name) === names.lastIndexOf(name) ? name : `${name} (${at + 1})`,
      facts,
      works: reportedServices(facts).length > 0,
      storage: storageOf(facts),
      worst,
      downtime: most((one) => one.unavailability),
      withSiteLoss: most((one) => one.unavailabilityWithSiteLoss),
      withTakeover: most((one) => afterTakeover(one).unavailability),
      withBoth: most((one) => afterTakeover(one).unavailabilityWithSiteLoss),
      losses: [...groupBy(losses, ({ dataAtRisk }) => dataAtRisk)].map(([dataAtRisk, rows]) => ({
        dataAtRisk,
        components: rows.flatMap(({ components }) => components),
      })),
      usableBytes: usableBytesOf(facts),
      sites: Math.max(1, report.components.filter((one) => one.class === 'site').length),
      hardware: new Map(billOfMaterials(analysis.index).map(({ item, quantity }) => [item, quantity])),
    };
  });
}

/** Storage that lies under other storage, or that only stands by, adds nothing. */
function usableBytesOf({ report: { capacity }, analysis: { index, paths } }: Facts): number | null {
  const below = new Set(
    capacity.flatMap(({ id }) => stackOf([id], paths).flatMap((one) => (one.id === id ? [] : one.id))),
  );
  const sizes = capacity.filter(({ id }) => !below.has(id) && !isStandby(id, index)).map((one) => one.usableBytes);
  return sizes.length === 0 || sizes.includes(null) ? null : sizes.reduce((sum: number, size) => sum + (size ?? 0), 0);
}

export function formatUsable({ usableBytes, facts: { report, examples } }: Option): string {
  if (usableBytes === null) return 'not specified';
  const text = formatCapacity(usableBytes);
  return report.capacity.map(({ id }) => examples.capacity(text, id)).find((one) => one !== text) ?? text;
}

/** The longest pause with its cause, which may be a rare one. */
export function formatPause({ seconds, slowest }: Option): string {
  return slowest ? `${formatDuration(seconds)} (${nameComponent(slowest)})` : 'none';
}
