import { defineRule } from '#core/rules/rule.ts';
import { SanArray, SanController } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/single-controller',
  title: 'Array has fewer than two controllers',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Use an array with two controllers.',
  sources: [{ title: 'NetApp ONTAP SAN configuration: HA pairs' }],
  appliesTo: [SanArray],
  check(array, { index }) {
    const controllers = index.by(SanController, 'arrayId', array.id);
    if (controllers.length >= 2 || array.platform === 'linux-host') return [];
    const what = controllers.length === 0 ? 'no controller' : 'only one controller';
    return [
      {
        message: `${array.name} has ${what}. Without a second controller, any failure or update interrupts the storage.`,
        related: controllers.map(({ id }) => id),
      },
    ];
  },
});
