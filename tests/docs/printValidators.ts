import { offlineValidators } from '../integration/offline/index.ts';
import { variants } from '../variants/index.ts';
import { variantBundle } from '../variants/variantBundle.ts';

/** The table that says which tool reads files of which variant. */
export function printValidators(): string {
  const rows = variants.map((variant) => {
    const files = variantBundle(variant);
    const marks = offlineValidators.map((validator) => (validator.appliesTo(files) ? '●' : ''));
    return `| ${[variant.title, ...marks].join(' | ')} |`;
  });
  const heads = offlineValidators.map(({ id }) => id);
  return [
    '# Validation by real tools',
    '',
    `The test suite gives the bundles of ${variants.length} deployment variants to the programs that read them on the hosts, in their Debian 12 versions.`,
    'A dot means that the bundle has files for that tool. `tests/integration/variants.test.ts` checks that the tool accepts them, and',
    '`tests/integration/offline.test.ts` that it rejects a planted mistake. Random designs and hostile texts go through the same tools.',
    '`npm test` runs a sample, and `npm run test:full` the whole table; see [Testing](../contributing/testing.md).',
    '',
    '<!-- Generated from tests/variants and tests/integration/offline by `npm run docs`. -->',
    '',
    '## Tools',
    '',
    ...offlineValidators.map(({ id, title }) => `- **${id}**: ${title}`),
    '',
    'Other tests run the daemons themselves: Corosync, Pacemaker and its scheduler, GlusterFS and NFS-Ganesha.',
    '',
    '## Variants',
    '',
    `| Variant | ${heads.join(' | ')} |`,
    `| --- | ${heads.map(() => ':-:').join(' | ')} |`,
    ...rows,
    '',
  ].join('\n');
}
