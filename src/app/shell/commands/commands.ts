import type { Command } from '../../commands/command.ts';
import { editDesignSettings } from '../../commands/editField.ts';
import { elementCommands } from '../../commands/elementCommands.ts';
import { setScenario } from '../../state/store.ts';
import { addCommands, editCommands } from './editCommands.ts';
import { pageCommands } from './pageCommands.ts';
import { viewCommands } from './viewCommands.ts';

const SETTINGS: readonly Command[] = [
  {
    id: 'design-settings',
    group: 'Edit',
    label: 'Design settings',
    words:
      'title target OS operating system profile lab production failure domain level note page width direction line frame style identical clients preset layers hidden',
    keys: [],
    run: editDesignSettings,
  },
];

const FAILURE: readonly Command[] = [
  { id: 'heal', group: 'Simulation', label: 'Reset simulation', keys: [], run: () => setScenario([]) },
];

/** The commands for the open design, whose shortcuts work everywhere. */
export const designCommands: readonly Command[] = [
  ...editCommands,
  ...SETTINGS,
  ...addCommands,
  ...viewCommands,
  ...FAILURE,
];

const GROUPS: readonly Command['group'][] = [
  'Edit',
  'Selected element',
  'File',
  'Add',
  'Start from',
  'View',
  'Simulation',
  'Help',
];

/** All commands, in the order in which they are listed. */
export const commands: readonly Command[] = GROUPS.flatMap((group) =>
  [...pageCommands, ...designCommands, ...elementCommands].filter((command) => command.group === group),
);
