import { countedCutSets } from '#core/resilience/countedCutSets.ts';
import type { ResilienceReport, ServiceResilience } from '#core/resilience/report.ts';
import { quoteXml } from '../xml.ts';

/**
 * Each service's fault tree in the Open-PSA Model Exchange Format; the top gate's probability is `staticUnavailability`. Ids are numbered because
 * the format allows few characters; labels hold the real names.
 */
export function printOpenPsa({ title, services, components }: ResilienceReport): string {
  const siteIds = new Set(components.flatMap((one) => (one.class === 'site' ? one.id : [])));
  const trees = services.map((service) => ({
    ...service,
    cutSets: countedCutSets(service)
      .map(({ elementIds }) => elementIds.toSorted())
      .filter((ids) => !ids.some((id) => siteIds.has(id))),
  }));
  const usedIds = new Set(trees.flatMap(({ cutSets }) => cutSets.flat()));
  const used = components.filter(({ id }) => usedIds.has(id));
  const names = new Map(used.map(({ id }, at) => [id, `component-${at + 1}`]));
  const lines = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<opsa-mef>',
    `  ${label(title)}`,
    ...trees.flatMap((service, at) => faultTree(service, at + 1, (id) => `<basic-event name="${names.get(id)}"/>`)),
    '  <model-data>',
    ...used.map(
      ({ id, name, unavailability }) =>
        `    <define-basic-event name="${names.get(id)}">${label(name)}<float value="${unavailability}"/></define-basic-event>`,
    ),
    '  </model-data>',
    '</opsa-mef>',
  ];
  return `${lines.join('\n')}\n`;
}

function faultTree(
  { name, cutSets, staticUnavailability }: ServiceResilience,
  number: number,
  eventOf: (id: string) => string,
): string[] {
  // An operator needs at least two arguments.
  const formulas = cutSets.map((ids) =>
    ids.length === 1 ? ids.map(eventOf).join('') : `<and>${ids.map(eventOf).join('')}</and>`,
  );
  const [first = `<constant value="${staticUnavailability === null}"/>`] = formulas;
  const top = formulas.length > 1 ? ['<or>', ...formulas.map((formula) => `  ${formula}`), '</or>'] : [first];
  return [
    `  <define-fault-tree name="service-${number}">`,
    `    <define-gate name="service-${number}-down">`,
    ...[label(`${name} is down`), ...top].map((line) => `      ${line}`),
    '    </define-gate>',
    '  </define-fault-tree>',
  ];
}

function label(text: string): string {
  return `<label>${quoteXml(text.replace(/\s+/g, ' ').trim() || 'unnamed')}</label>`;
}
