import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanArray, SanController, SanPath } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/single-switch',
  title: 'Single switch to the array',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Add a second switch, and route the second path of each server through it.',
  sources: [{ title: 'NetApp ONTAP SAN configuration: two fabrics' }, { title: 'Cyrus IMAP, storage considerations' }],
  appliesTo: [SanArray],
  // The array is a single point of failure of its own.
  explains: ({ related }) => related,
  check(array, { index }) {
    const paths = index
      .by(SanController, 'arrayId', array.id)
      .flatMap(({ id }) => index.by(SanPath, 'controllerId', id));
    const switches = [...new Set(paths.map(({ switchId }) => switchId))];
    if (switches.length !== 1) return [];
    return [
      {
        message: `All paths to ${array.name} pass through ${formatNames(switches.map((id) => index.get(id)))}, which is a single point of failure.`,
        related: switches,
      },
    ];
  },
});
