import { isA } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { EXPORT_FSID } from '../../model/claims.ts';
import { Export, NfsServer } from '../../model/elements.ts';
import { nfsHostOf } from '../../model/nfsHosts.ts';

export const rule = defineRule({
  id: 'nas/fsid-zero',
  title: 'Export with fsid 0 becomes the NFSv4 root',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Set the fsid of the export to 1 or higher.',
  sources: [{ title: 'exports(5), fsid=0' }, { title: 'ganesha-export-config(8), Export_id' }],
  appliesTo: [Export],
  check(element, { index }) {
    const server = nfsHostOf(element, index);
    if (element.fsid !== 0 || !isA(NfsServer, server)) return [];
    return [
      {
        message: `${element.name} has the fsid 0, so ${server.name} treats it as the NFSv4 root and clients cannot find it at ${element.path}.`,
        fix: {
          label: `Assign an unused fsid to ${element.name}`,
          edit: takeFreeNumber(element, EXPORT_FSID, [1, 65_535], index),
        },
      },
    ];
  },
});
