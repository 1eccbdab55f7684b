import { ruleCases } from '#tests/rules/ruleCases.ts';
import { edited, RECOVERY } from '#tests/sites/designs.ts';
import { rule } from './rule.ts';

const writing = (writeRate) =>
  edited(RECOVERY, (builder) => builder.patch({ [builder.newest('service')]: { writeRate } }));

ruleCases(rule, {
  bad: { 'more than the link': { design: writing(101), reports: ['remote-copy'] } },
  good: { 'as much as the link': writing(100), 'no stated rate': writing(undefined) },
});
