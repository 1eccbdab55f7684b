import { expect, test } from 'vitest';
import { patchViews } from '#core/edits/patchView.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';
import { blankAppDesign, withAppDefaults } from './appDefaults.ts';

test('the app starts with Debian 13, and the engine with Debian 12', () => {
  expect([blankAppDesign().targetOs, engine.newDesign('').targetOs]).toEqual(['debian-13', 'debian-12']);
});

test.each([...engine.templates, ...productionExamples])(
  '$id needs no other change for the target OS of the app',
  (template) => {
    const design = engine.startFrom(template);
    const inApp = withAppDefaults(design);
    const rulesOf = (one: Design): readonly string[] => engine.analyze(one).findings.map(({ ruleId }) => ruleId);
    expect(
      patchViews(
        engine.setTargetOs(inApp.targetOs)(design, (type) => type),
        () => ({ pageWidth: 170 }),
      ),
    ).toEqual(inApp);
    expect(rulesOf(inApp)).toEqual(rulesOf(design));
  },
);
