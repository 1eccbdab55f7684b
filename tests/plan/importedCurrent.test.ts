// Plans and differences for the imported files of a deployed variant.
import { expect, test } from 'vitest';
import { patchElement, putElements, removeElements } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { findDifferences } from '../../src/engine/findDifferences.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { designOf } from '../support/designOf.ts';
import { variants } from '../variants/index.ts';

const drawn = (id) => variants.find((variant) => variant.id === id).design();
const imported = (design) => importDeployed(deployedFiles(design), design, true);
const patchFirst = (design, type, fields) => patchElement(design, elementsOf(design, type)[0].id, fields);

function explanationsOf(current, target) {
  const { value, error } = planChange({ design: current, isConfig: true }, target);
  expect(error).toBeUndefined();
  return value.steps.map(({ title, explanation = title }) => explanation);
}

test.each(['fence-sbd-disk', 'fence-scsi', 'fence-mpath'])(
  '%s is changed although the files do not identify its LUN',
  (id) => {
    const design = drawn(id);
    const current = imported(design);
    for (const side of [current, design]) {
      expect(explanationsOf(current, patchFirst(side, 'cluster', { stickiness: 500 }))).toEqual([
        'This step sets resource-stickiness of the resource defaults.',
      ]);
      expect(explanationsOf(current, patchFirst(side, 'fence-device', { randomDelay: 9 }))).toEqual([
        expect.stringMatching(/^This step sets pcmk_delay_max of \w+\.$/),
      ]);
    }
  },
);

test('a new link monitor leaves the preferred node of its group alone', () => {
  const current = imported(drawn('drbd-single-primary'));
  const target = patchFirst(current, 'floating-address', { monitor: 'ping', pingHosts: ['192.0.2.1'] });
  expect(explanationsOf(current, target).at(-1)).not.toContain('alice');
});

const KDUMP = {
  id: 'kdump',
  name: 'kdump',
  imported: undefined,
  agent: 'fence_kdump',
  ip: '',
  delay: 0,
  userName: undefined,
};

test.each([
  ['a new fence device', (design) => putElements(design, [{ ...elementsOf(design, 'fence-device')[0], ...KDUMP }])],
  [
    'a removed fence device',
    (design) => removeElements(engine.catalog, design, [elementsOf(design, 'fence-device')[1].id]),
  ],
  ['a priority fencing delay', (design) => patchFirst(design, 'cluster', { priorityDelay: 15 })],
  ['a new agent parameter', (design) => patchFirst(design, 'mount', { options: ['noatime'] })],
])('an imported design with %s equals the files that have it', (_, edit) => {
  const pair = drawn('drbd-single-primary');
  const [files, edited] = [imported(edit(pair)), edit(imported(pair))];
  expect(findDifferences({ design: files, isConfig: true }, { design: edited, isConfig: false })).toEqual([]);
});

test.each(['alice', 'bob'])(
  'a drawn target that moves the fence device of %s to the level of the watchdog changes the topology',
  (name) => {
    const design = designOf('drbd-tie-breaker');
    const current = { design: importDeployed(deployedFiles(design), design, true), isConfig: true };
    const target = patchElement(design, `fence-${name}`, { level: 2 });
    expect(findDifferences(current, { design: target, isConfig: false })).toMatchObject([
      { field: 'level', first: '2' },
    ]);
    const { steps } = planChange(current, target).value;
    expect(steps.map(({ impact }) => impact)).not.toContain('manual');
    expect(JSON.stringify(steps)).toContain(`fence_${name},watchdog`);
  },
);
