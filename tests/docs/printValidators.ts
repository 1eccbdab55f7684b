import { offlineValidators } from '../integration/offline/index.ts';
import { variants } from '../variants/index.ts';
import { variantBundle } from '../variants/variantBundle.ts';

/** The table that says which tool reads files of which variant. */
export function printValidators(): string {
  const rows = variants.map((variant) => {
    const files = variantBundle(variant);
    const marks = offlineValidators.map((judge) => (judge.appliesTo(files) ? '●' : ''));
    return `| ${[variant.title, ...marks].join(' | ')} |`;
  });
  const heads = offlineValidators.map(({ id }) => id);
  return [
    '# Who judges what',
    '',
    `Every bundle of ${variants.length} variants is read by the programs that will read it on the hosts, in the versions of Debian 12.`,
    'A dot says that the program finds files of its own in the bundle of the variant; `tests/integration/variants.test.ts` proves',
    'that it accepts all of them, and `tests/integration/offline.test.ts` that it would notice a mistake. Random designs and hostile',
    'texts go through the same judges (`anyDesign.judge.ts`, `injection.judge.ts`; `npm run judges -- --runs N` draws more). By',
    'default, every tool reads at least one bundle and the fast tools read those of all templates; `npm run test:full` covers the whole table ([testing.md](testing.md)).',
    '',
    '<!-- Written by the program from tests/variants and tests/judges/offline; `npm run docs` renews it. -->',
    '',
    '## Judges',
    '',
    ...offlineValidators.map(({ id, title }) => `- **${id}**: ${title}`),
    '',
    'What has to run to be judged is run for real: GlusterFS daemons and mounts, the scheduler of Pacemaker for each failover,',
    'NFS servers (`tests/judges`).',
    '',
    '## Variants',
    '',
    `| variant | ${heads.join(' | ')} |`,
    `| --- | ${heads.map(() => ':-:').join(' | ')} |`,
    ...rows,
    '',
  ].join('\n');
}
