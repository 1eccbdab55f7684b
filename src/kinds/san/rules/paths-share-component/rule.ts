import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '#kinds/common/index.ts';
import { arraysUsedBy, pathsTo } from '../../model/sanPaths.ts';
import { sharedParts } from '../sharedParts.ts';

export const rule = defineRule({
  id: 'san/paths-share-component',
  title: 'Paths share a single point of failure',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Route the paths through separate components.',
  sources: [
    { title: 'Red Hat, Configuring device mapper multipath' },
    { title: 'NetApp ONTAP SAN configuration: two fabrics' },
  ],
  appliesTo: [Server],
  // The array is a single point of failure of its own.
  explains: ({ elementId, related: [, ...shared] }) => [elementId, ...shared],
  check(server, { index }) {
    return arraysUsedBy(index, server.id).flatMap((array) => {
      const paths = pathsTo(index, array.id, server.id);
      if (paths.length < 2) return [];
      const shared = sharedParts(paths, { array, server }, index);
      if (shared.length === 0) return [];
      return [
        {
          message: `${server.name} has ${paths.length} paths to ${array.name}, but all of them depend on ${formatNames(shared)}.`,
          related: [array.id, ...shared.map(({ id }) => id)],
        },
      ];
    });
  },
});
