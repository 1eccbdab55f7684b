import { isPlainPath } from '../../../../core/model/isPlainPath.ts';
import { reportMalformed } from '../../../../core/rules/reportMalformed.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/data-path-malformed',
  title: 'A malformed data path',
  severity: 'error',
  remedy: 'Write the absolute path under which the service keeps its data.',
  sources: [{ title: 'systemd.unit(5), RequiresMountsFor=' }],
  appliesTo: [Service],
  check(service, { index }) {
    return reportMalformed({
      owner: service,
      index,
      field: 'dataPath',
      text: service.dataPath,
      what: 'data path',
      grammar: 'an absolute path of plain segments: letters, digits and _ . , : = + @ % -',
      isGood: isPlainPath,
    });
  },
});
