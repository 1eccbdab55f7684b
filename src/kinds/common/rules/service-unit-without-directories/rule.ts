import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { workloadOf } from '../../model/presets/workload.ts';

export const rule = defineRule({
  id: 'common/service-unit-without-directories',
  title: 'Custom unit with the default data directories',
  severity: 'warning',
  remedy:
    'Enter the directories that the unit uses under "Directories to move". For another instance of the same software, clear the unit and enter the instance name.',
  sources: [{ title: 'Pacemaker Explained, systemd resources' }],
  appliesTo: [Service],
  originFields: ['service.dataPath'],
  check(service, { index }) {
    const { targetOs } = index.design;
    const { unit } = service;
    if (unit === undefined || service.directories !== undefined) return [];
    const packaged = workloadOf({ ...service, unit: undefined }, targetOs);
    if (packaged.directories.length === 0 || [packaged.unit, packaged.daemon].includes(unit)) return [];
    if (presetOf(service).isKolabDaemon && presetOf(service).pattern?.test(unit)) return [];
    const message = `${service.name} runs ${unit}, but the bundle moves ${packaged.directories.join(' and ')}, the data of ${packaged.daemon}. Data in other places does not fail over.`;
    const changed = { unit: undefined, instanceName: unit.split('@')[1] ?? '' };
    const isInstance =
      presetOf(service).instance?.isValid(changed.instanceName) &&
      workloadOf({ ...service, ...changed }, targetOs).daemon === unit;
    if (!isInstance) return [{ message }];
    const label = `Use the instance ${changed.instanceName}`;
    return [{ message, fix: { label, edit: (design) => patchElement(design, service.id, changed) } }];
  },
});
