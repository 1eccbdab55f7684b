import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sideBySide } from '#tests/support/sideBySide.ts';
import { targetWith } from '#tests/variants/iscsiVariants.ts';
import { rule } from './rule.ts';

const twice = () => sideBySide([template('san')(), template('san')()], true);
const beside = (platform: string) => () =>
  sideBySide(
    [change('san', { 'san-array': { platform } })(), targetWith({ iqn: 'iqn.2024-05.org.example.san:array1' })()],
    true,
  );

ruleCases(rule, {
  bad: {
    'two arrays': { design: twice, reports: ['san-array', 'san-array-copy0'] },
    'a clustered target': { design: beside('appliance'), reports: ['san-array'] },
  },
  good: {
    'Fibre Channel': change(twice, { 'san-array': { transport: 'fc' } }),
    'a Linux pair that is also drawn as a cluster': beside('linux-pair'),
  },
});
