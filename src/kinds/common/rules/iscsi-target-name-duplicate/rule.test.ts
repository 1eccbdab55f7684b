import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sideBySide } from '#tests/support/sideBySide.ts';
import { iscsiDesign } from '#tests/variants/iscsiVariants.ts';
import { rule } from './rule.ts';

const twice = () => sideBySide([iscsiDesign(), iscsiDesign()], true);

ruleCases(rule, {
  bad: {
    'the same default in two clusters': { design: twice, reports: ['service-iscsi', 'service-iscsi-copy0'] },
  },
  good: {
    'different names': change(twice, { 'service-iscsi': { iqn: 'iqn.2025-01.com.acme:other' } }),
  },
});
