import { expect, test } from 'vitest';
import { layersHiddenIn } from '#diagram/model/layerPresets.ts';
import { engine } from '#engine/engine.ts';
import { groupware } from '#templates/production/groupware.ts';

test('the network view links everything with an address: servers, filers and virtual IP addresses', () => {
  const design = engine.startFrom(groupware);
  const view = {
    ...design.view,
    hiddenLayers: layersHiddenIn(
      'network',
      engine.kinds.flatMap((kind) => kind.layers),
    ),
  };
  const { arrows } = engine.draw(engine.analyze({ ...design, view }));
  const lines = arrows.filter(({ meaning }) => meaning === 'path').map(({ from, to, label }) => [from, to, label]);
  expect(lines).toContainEqual(['network-storage', 'filer', '10.9.1.41']);
  expect(lines).toContainEqual(['network-client', 'floating-address-192-0-2-10', undefined]);
  expect(lines).toContainEqual(['network-client', 'server-alice', '192.0.2.31']);
});
