import { putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { locationsOf, Server, Site } from '../../src/kinds/common/index.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import type { MakeDesign } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';

/** Each template as it is, and with its servers dealt out to one, two and three sites. */
export const spreadTemplates = [...engine.templates, ...productionExamples].flatMap(
  ({ id }): [string, MakeDesign][] => [
    [id, () => designOf(id)],
    ...[1, 2, 3].map((count): [string, MakeDesign] => [`${id} at ${count} sites`, () => spread(designOf(id), count)]),
  ],
);

/** A server in a rack or room moves with it. The sites that the design had are deleted. */
function spread(original: Design, count: number): Design {
  const oldSites = engine
    .analyze(original)
    .index.all(Site)
    .filter(({ scale }) => scale === 'site');
  const design = engine.remove(
    original,
    oldSites.map(({ id }) => id),
  );
  const { index } = engine.analyze(design);
  const sites = Array.from({ length: count }, (_, at) => ({
    id: `spread-site-${at + 1}`,
    type: 'site',
    name: `Site ${at + 1}`,
    order: index.elements.length + at,
    scale: 'site',
  }));
  const moved = new Set(index.all(Server).map((server) => locationsOf(server, index).at(-1) ?? server));
  return putElements(design, [...sites, ...[...moved].map((one, at) => ({ ...one, siteId: sites[at % count]!.id }))]);
}
