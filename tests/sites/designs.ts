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
