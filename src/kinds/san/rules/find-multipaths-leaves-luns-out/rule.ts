import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';
import { hasMultipath } from '../../model/pathSettings.ts';
import { pathsByServer } from '../pathsByServer.ts';
import { resetToDefault } from '../resetToDefault.ts';

export const rule = defineRule({
  id: 'san/find-multipaths-leaves-luns-out',
  title: 'find_multipaths excludes LUNs',
  severity: 'warning',
  remedy: 'Set find_multipaths to no or greedy. The generated configuration includes only the LUNs in the design.',
  sources: [{ title: 'multipath.conf(5), find_multipaths' }],
  appliesTo: [SanArray],
  check(array, { index }) {
    if (!hasMultipath(array)) return [];
    const wantsTwo = array.findMultipaths === 'yes' || array.findMultipaths === 'smart';
    const thin = [...pathsByServer(array, index)]
      .filter(([, paths]) => paths.length === 1)
      .map(([id]) => index.get(id));
    if (array.findMultipaths !== 'strict' && (!wantsTwo || thin.length === 0)) return [];
    const who = wantsTwo ? `a LUN with one path, as on ${formatNames(thin)}` : 'a LUN that it has not seen before';
    return [
      {
        message: `The servers of ${array.name} use find_multipaths ${array.findMultipaths}, which creates no multipath device for ${who}.`,
        fix: resetToDefault(array, `Create multipath devices for all LUNs of ${array.name}`, ['findMultipaths']),
      },
    ];
  },
});
