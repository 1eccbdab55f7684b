import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { findDifferences } from '#engine/findDifferences.ts';
import { generator } from '#engine/generator.ts';
import { freeValuesOf } from '#engine/keptValues.ts';
import { planChange } from '#plan/planChange.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { everyNth, sample } from '../support/full.ts';
import { openedAndWaived, SECRET, typedFields } from './typedFields.ts';

const ALL = typedFields();
const OF_ALL_TYPES = /^(?:name|note)$/;
const FIELDS = [
  ...ALL.filter(({ field }) => !OF_ALL_TYPES.test(field)),
  ...sample(
    ALL.filter(({ field }) => OF_ALL_TYPES.test(field)),
    everyNth(9),
  ),
];

/** The lists of options whose secrets the hosts cannot fill in. */
const REFUSED = /^(?:cluster\.extraCorosyncOptions|gluster-volume\.extraOptions):/;

test.each(FIELDS)(
  'a secret in $title is in no finding, difference or bundle',
  ({ title, field, isOptionList, make }) => {
    const { design: typed, before, element } = make();
    const design = openedAndWaived(typed);
    // The file format allows only colors here.
    expect(design === undefined).toBe(field === 'color');
    if (!design) return;
    const analysis = engine.analyze(design);
    const reported = analysis.findings.filter(({ ruleId }) => ruleId.startsWith('common/secret-'));
    expect(reported).toMatchObject([{ elementId: element.id, field }]);
    const bundle = generator.bundle(analysis, { images: {} });
    const differences = findDifferences({ design: before, isConfig: false }, { design, isConfig: false });
    expect(JSON.stringify([analysis.findings, differences, bundle.ok ? bundle.value.entries : bundle])).not.toContain(
      SECRET,
    );
    expect(bundle.ok).toBe(reported[0].severity === 'warning');
    if (isOptionList) expect(bundle.ok).toBe(!REFUSED.test(title));
    if (!bundle.ok) return expect(bundle.error).toMatchObject({ elementId: element.id, field });

    const textOf = (wanted: string) => String(bundle.value.entries.find(({ path }) => path === wanted)?.content);
    const hasFreeValues = freeValuesOf(withoutSecrets(design, engine.catalog)).length > 0;
    expect(textOf('README.md')).toContain(hasFreeValues ? 'None looks like a secret' : 'contains no secrets');
    expect(engine.load(textOf('design.quorate.json')).ok).toBe(true);
    if (!isOptionList) return;
    const [, name] = /CHANGE_ME_(\w+)/.exec(textOf('design.quorate.json'));
    expect(textOf('runbook/05-secrets.sh')).toContain(`need_secret ${name}`);
  },
);

test.each(ALL.filter(({ isOptionList }) => isOptionList))('a plan that adds $title asks for it', ({ title, make }) => {
  const { design, before } = make();
  const plan = planChange({ design: before, isConfig: false }, openedAndWaived(design));
  expect(JSON.stringify(plan)).not.toContain(SECRET);
  expect(
    plan.ok ? plan.value.steps.map((step) => step.title) : plan.error.problems.map(({ message }) => message),
  ).toContainEqual(
    expect.stringMatching(REFUSED.test(title) ? /cannot be entered on the hosts/ : /^Enter a secret: .*(password|url)/),
  );
});
