import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';
import { hasMultipath } from '../../model/pathSettings.ts';
import { pathsByServer } from '../pathsByServer.ts';
import { resetToDefault } from '../resetToDefault.ts';

export const rule = defineRule({
  id: 'san/no-multipath',
  title: 'Several paths without multipathd',
  severity: 'error',
  remedy: 'Run multipathd on the servers, or draw one path.',
  sources: [{ title: 'multipathd(8)' }, { title: 'Red Hat, Configuring device mapper multipath' }],
  appliesTo: [SanArray],
  check(array, { index }) {
    if (hasMultipath(array)) return [];
    const twice = [...pathsByServer(array, index)].filter(([, paths]) => paths.length > 1).map(([id]) => index.get(id));
    if (twice.length === 0) return [];
    return [
      {
        message: `${formatNames(twice)} would find each LUN of ${array.name} once for every path, as disks that look unrelated.`,
        related: twice.flatMap((server) => server?.id ?? []),
        fix: resetToDefault(array, `Run multipathd for ${array.name}`, ['multipath']),
      },
    ];
  },
});
