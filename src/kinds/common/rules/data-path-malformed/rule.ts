import { isPlainPath } from '#core/model/isPlainPath.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { isStateless } from '../../model/presets/workload.ts';

export const rule = defineRule({
  id: 'common/data-path-malformed',
  title: 'Invalid data directory',
  severity: 'error',
  remedy: 'Enter the absolute path of the directory in which the service stores its data.',
  sources: [{ title: 'systemd.unit(5), RequiresMountsFor=' }],
  appliesTo: [Service],
  originFields: ['service.dataPath'],
  check(service, { index }) {
    if (isStateless(service)) return [];
    return reportMalformed({
      owner: service,
      index,
      field: 'dataPath',
      text: service.dataPath,
      what: 'data directory',
      grammar: 'an absolute path that contains only letters, digits and _ . , : = + @ % -',
      isGood: isPlainPath,
    });
  },
});
