// Like is compared with like.
import { compareResilience } from '../../src/api/compareResilience.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { engine } from '../../src/engine/engine.ts';
import { listStandbys } from '../../src/engine/standbyStates.ts';
import { locationsOf, machinesOf, Mount, Site } from '../../src/kinds/common/index.ts';
import { comparisonOf } from '../support/documentOf.ts';
import type { Law } from './laws.ts';
import { reportOf } from './reportOf.ts';

export const law: Law = (design) => [...namedSite(design), ...drawnClients(design), ...recoveryCopy(design)];

const ofType = (design: Design, type: RegExp) =>
  engine.analyze(design).index.elements.filter((one) => type.test(one.type));

/** Naming the site that was implied changes no figure. */
function namedSite(design: Design): string[] {
  const { index } = engine.analyze(design);
  const machines = ofType(design, /^(server|san-array|filer)$/);
  const places = new Set(machines.map((one) => locationsOf(one, index).at(-1) ?? one));
  if (machines.length === 0 || index.all(Site).some(({ scale }) => scale === 'site')) return [];
  const site = { id: 'named-site', type: 'site', name: 'implied site', order: index.elements.length, scale: 'site' };
  const named = putElements(design, [site, ...[...places].map((one) => ({ ...one, siteId: site.id }))]);
  const rows = comparisonOf([design, named], compareResilience([design, named], 1)).find(
    ({ type }) => type === 'table',
  ).rows;
  // A named site is listed among the causes of an outage, and has its own words for the data at risk.
  const figuresIn = (label, cell) =>
    label.startsWith('Data at risk')
      ? ''
      : cell
          .split(/[,;] | or /)
          .map((one) => one.replace('its site', site.name))
          .sort()
          .join();
  return rows
    .slice(1)
    .flatMap(([label, a, b]) =>
      figuresIn(label, a) === figuresIn(label, b) ? [] : `Naming the site changes "${label}" from ${a} to ${b}.`,
    );
}

/** The RPO of storage is the same whether its clients are drawn, external or absent. */
function drawnClients(design: Design): string[] {
  const shares = ofType(design, /^(export|gluster-volume)$/);
  const mounts = engine
    .analyze(design)
    .index.all(Mount)
    .filter((one) => shares.some(({ id }) => id === one.sourceId));
  if (shares.length === 0) return [];
  const unmounted = engine.remove(
    design,
    mounts.map(({ id }) => id),
  );
  const withClients = (externalClients: string[]) =>
    putElements(
      unmounted,
      shares.map((one) => ({ ...one, externalClients, ...('clientIds' in one && { clientIds: [] }) })),
    );
  const variants = [design, withClients([]), withClients(['192.0.2.0/24'])];
  // An error that only one variant has is a real difference.
  const errorsOf = (one: Design) => JSON.stringify(reportOf(one).defects.filter(({ effect }) => effect));
  const reports = variants.filter((one) => errorsOf(one) === errorsOf(design)).map(reportOf);
  return shares.flatMap(({ id, name }) => {
    const rows = reports.flatMap(({ services }) =>
      services.filter((one) => one.id === id && one.availability !== null),
    );
    // Whether a partition splits the clients does depend on where they are.
    const whole = rows.filter(({ failures }) => failures.every(({ status }) => status !== 'split-brain'));
    const values = whole.map(({ rpoSeconds }) => String(rpoSeconds));
    return new Set(values).size > 1 ? `The RPO of ${name} depends on its clients: ${values.join(', ')}.` : [];
  });
}

/** A recovery copy adds no downtime, and the downtime with its takeover is given. */
function recoveryCopy(design: Design): string[] {
  const { index, findings } = engine.analyze(design);
  const pairs = listStandbys(engine.kinds, index);
  const needed = new Set(pairs.flatMap(({ production }) => machinesOf(production, index)));
  const spare = pairs.flatMap(({ standby }) => machinesOf(standby, index));
  // A standby that shares a machine with production cannot be taken away alone.
  if (pairs.length === 0 || spare.some((id) => needed.has(id))) return [];
  // A site on which production depends is more than a copy, and its failures do cost availability.
  if (findings.some(({ ruleId }) => ruleId === 'common/production-needs-standby')) return [];
  const plain = engine.remove(design, [...pairs.map(({ element }) => element.id), ...spare]);
  const [without, own] = compareResilience([plain, design], 1).map(mainSubjects);
  const factor = Math.max(
    ...['unavailability', 'unavailabilityWithSiteLoss'].map((key) => {
      const worst = (services) => Math.max(0, ...services.map((one) => one[key] ?? 1));
      return worst(own) / worst(without);
    }),
  );
  const isSound =
    findings.every(({ severity }) => severity === 'info') && pairs.every(({ element }) => element.takeoverMinutes);
  const hasGain = own!.some(
    (one) => (one.unavailabilityWithSiteLossAndTakeover ?? 1) < one.unavailabilityWithSiteLoss!,
  );
  return [
    ...(factor > 1.001 ? [`The copy raises the downtime by a factor of ${factor}.`] : []),
    ...(isSound && !hasGain ? ['No downtime with the takeover is given.'] : []),
  ];
}
