import { reportOptions } from '#core/rules/reportOptions.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { volumeOptionProblems } from '../../model/optionSyntax.ts';
import { LOCK_TIMEOUT_OPTION } from '../../model/timeouts.ts';

export const rule = defineRule({
  id: 'gluster/extra-option-invalid',
  title: 'Invalid extra volume option',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Correct or remove the extra option. If a field sets the same option, use that field.',
  sources: [{ title: 'gluster(8), volume set' }],
  field: 'extraOptions',
  appliesTo: [GlusterVolume],
  check: (volume) =>
    reportOptions(volume, 'Extra options', volumeOptionProblems(volume)).map((violation) => {
      // The volume refuses other invalid options, and runs without them.
      const hasUnit = volume.extraOptions?.some(
        ({ name, value }) => name === LOCK_TIMEOUT_OPTION && /\d\s*[a-z]/i.test(value),
      );
      return hasUnit && violation.message.includes(LOCK_TIMEOUT_OPTION) ? violation : { ...violation, effect: null };
    }),
});
