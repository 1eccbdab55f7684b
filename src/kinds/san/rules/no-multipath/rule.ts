import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';
import { hasMultipath } from '../../model/pathSettings.ts';
import { pathsByServer } from '../pathsByServer.ts';
import { resetToDefault } from '../resetToDefault.ts';

export const rule = defineRule({
  id: 'san/no-multipath',
  title: 'Multiple paths without multipathd',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Enable multipath on the servers, or use a single path.',
  sources: [{ title: 'multipathd(8)' }, { title: 'Red Hat, Configuring device mapper multipath' }],
  appliesTo: [SanArray],
  check(array, { index }) {
    if (hasMultipath(array)) return [];
    const twice = [...pathsByServer(array, index)].filter(([, paths]) => paths.length > 1).map(([id]) => index.get(id));
    if (twice.length === 0) return [];
    return [
      {
        message: `Without multipathd, each LUN of ${array.name} appears on ${formatNames(twice)} as a separate disk for every path.`,
        related: twice.flatMap((server) => server?.id ?? []),
        fix: resetToDefault(array, `Enable multipath for ${array.name}`, ['multipath']),
      },
    ];
  },
});
