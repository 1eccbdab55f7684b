import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { engine } from '#engine/engine.ts';
import { createBuilder } from '#templates/builder.ts';
import { productionExamples } from '#templates/production/index.ts';

export const example = (id) =>
  engine.startFrom([...engine.templates, ...productionExamples].find((one) => one.id === id));

export const RECOVERY = () => example('drbd-recovery-site');

/** Makes a template, or another design, with the edits of a builder. */
export const edited = (base, edit) => () => {
  const design = typeof base === 'string' ? example(base) : base();
  const builder = createBuilder(engine, design, sequentialIds(design.elements));
  edit(builder);
  return builder.design;
};

/** The recovery example, with a standby link between its sites. */
export const WITH_STANDBY = edited(RECOVERY, (builder) =>
  builder.add({ type: 'standby' }, 'standby', 'Standby', {
    productionId: 'site-production',
    standbyId: 'site-recovery',
  }),
);

/** Gives the cluster of a template a remote copy, on a new server at a new site. */
export const withCopy = (id, prepare = (_builder) => {}) =>
  edited(id, (builder) => {
    prepare(builder);
    const cluster = builder.newest('cluster');
    builder.move(cluster, builder.drop('site'));
    const serverId = builder.drop('server', builder.drop('site'));
    const verdict = engine.connectVerdict(builder.design, cluster, serverId);
    builder.apply((verdict.choices ?? [verdict]).find(({ label }) => /asynchronous remote copy/.test(label)).edit);
  });
