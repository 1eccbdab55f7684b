import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { kinds } from '#kinds/index.ts';
import { layersHiddenIn, PRESET_NAMES, presetForHiddenLayers } from './layerPresets.ts';

const layers = kinds.flatMap((kind) => kind.layers);

test.each(PRESET_NAMES)('%s is known again by what it hides', (view) => {
  expect(presetForHiddenLayers(layersHiddenIn(view, layers), layers)).toBe(view);
  expect(presetForHiddenLayers(layersHiddenIn(view, layers).toReversed(), layers)).toBe(view);
});

test('a custom selection of layers has no view name, and layers of unknown kinds are ignored', () => {
  expect(presetForHiddenLayers(['mounts'], layers)).toBeUndefined();
  expect(presetForHiddenLayers(['of-a-stranger'], layers)).toBe('everything');
});

test('the views of a SAN show its switches with their lines or not at all', () => {
  const san = engine.fromTemplate('san') ?? engine.newDesign('');
  for (const view of PRESET_NAMES) {
    const design = { ...san, view: { ...san.view, hiddenLayers: layersHiddenIn(view, layers) } };
    const { boxes, arrows } = engine.draw(engine.analyze(design));
    const switches = boxes.filter(({ shape }) => shape === 'switch').map(({ elementId }) => elementId);
    expect(switches).toHaveLength(['overview', 'replication', 'services'].includes(view) ? 0 : 2);
    for (const id of switches) expect(arrows.filter(({ from, to }) => from === id || to === id)).not.toEqual([]);
  }
});

test.each([
  ['network', ['192.0.2.10'], ['IMAP', '/srv/kolab']],
  ['services', ['IMAP', '/srv/kolab'], ['fence_alice', 'ring']],
  ['power', ['fence_alice'], ['IMAP', 'client']],
  ['storage', ['/srv/kolab'], ['IMAP', 'fence_alice']],
] as const)('the view of %s of a pair shows what it is about', (view, shown, hidden) => {
  const pair = engine.fromTemplate('drbd-single-primary') ?? engine.newDesign('');
  const design = { ...pair, view: { ...pair.view, hiddenLayers: layersHiddenIn(view, layers) } };
  const text = JSON.stringify(engine.draw(engine.analyze(design)));
  expect(shown.filter((word) => !text.includes(word))).toEqual([]);
  expect(hidden.filter((word) => text.includes(`"${word}"`))).toEqual([]);
});
