import { putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { locationsOf, Server, Site } from '../../src/kinds/common/index.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import type { MakeDesign } from '../rules/designs.ts';
import { edited } from '../sites/designs.ts';
import { designOf } from '../support/designOf.ts';

/** Each template as it is, with its servers dealt out to one, two and three sites, and with a recovery site. */
export const spreadTemplates = [...engine.templates, ...productionExamples].flatMap(
  ({ id }): [string, MakeDesign][] => [
    [id, () => designOf(id)],
    ...[1, 2, 3].map((count): [string, MakeDesign] => [`${id} at ${count} sites`, () => spread(designOf(id), count)]),
    [`${id} with a standby site`, () => withStandbySite(spread(designOf(id), 1))],
    [`${id} with a remote copy`, () => withRemoteCopy(spread(designOf(id), 1))],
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

const TAKEOVER = { lagSeconds: 10, takeoverMinutes: 30 };

function withStandbySite(design: Design): Design {
  return edited(
    () => design,
    (builder) => {
      builder.apply(engine.duplicateVerdict(design, ['spread-site-1'], 'beside').edit);
      const sites = engine
        .analyze(builder.design)
        .index.all(Site)
        .filter(({ scale }) => scale === 'site');
      builder.add({ type: 'standby' }, 'site-standby', 'Standby', {
        productionId: sites[0]!.id,
        standbyId: sites[1]!.id,
        ...TAKEOVER,
      });
    },
  )();
}

/** Unchanged but for an empty server at another site, if the editor offers no copy. */
function withRemoteCopy(design: Design): Design {
  return edited(
    () => design,
    (builder) => {
      const [cluster] = engine.analyze(design).index.all({ type: 'cluster' });
      const server = builder.drop('server', builder.drop('site'));
      const verdict = cluster && engine.connectVerdict(builder.design, cluster.id, server);
      const copy = (verdict?.choices ?? [verdict]).find((one) => /asynchronous remote copy/.test(one?.label ?? ''));
      if (!copy) return;
      builder.apply(copy.edit);
      for (const { id } of engine.analyze(builder.design).index.all({ type: 'drbd-remote-copy' }))
        builder.patch({ [id]: TAKEOVER });
    },
  )();
}
