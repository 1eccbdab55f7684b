import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { productionExamples } from '#templates/production/index.ts';
import { designOf } from '../support/designOf.ts';
import { HAND_MADE, type Files } from './handMadeClusters.ts';

const COLLECTED =
  /(?:\/(?:hosts|fstab|exports|cib\.xml|sbd|initiatorname\.iscsi|(?:drbd|global_common|corosync|multipath)\.conf)|\.res|\.toml)$|^gluster\/setup/;

function filesOf(templateId: string): Files {
  const files = generator.configs(engine.analyze(designOf(templateId))).filter(({ path }) => COLLECTED.test(path));
  return Object.fromEntries(files.map(({ path, lines }) => [path, textOf(lines)]));
}

/** The files of sound systems: those made by hand, and then the templates. */
export const COLLECTIONS: readonly (readonly [name: string, files: () => Files])[] = [
  ...Object.entries(HAND_MADE).map(([name, files]) => [name, () => files] as const),
  ...[...engine.templates, ...productionExamples].map(({ id }) => [id, () => filesOf(id)] as const),
];
