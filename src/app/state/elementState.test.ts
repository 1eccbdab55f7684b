import { expect, test } from 'vitest';
import { startEditor } from '#tests/support/editor.ts';
import type { Design } from '#core/model/design.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import { engine } from '#engine/engine.ts';
import { stateOf } from './elementState.ts';

function rolesIn(design: Design, type: string, style: DrawingStyle = 'workbench'): (string | undefined)[] {
  const analysis = engine.analyze(design);
  const elements = analysis.index.elements.filter((element) => element.type === type);
  return elements.map((element) => stateOf(analysis, element, style).role);
}

test('the replicas of a new pair without a cluster have the roles of their servers', () => {
  const editor = startEditor();
  for (let count = 0; count < 2; count += 1) editor.drop('disk-data', editor.drop('server').name);
  editor.link('vdb on alice', 'vdb on bob');
  expect(rolesIn(editor.design, 'server')).toEqual(['active', 'passive']);
  expect(rolesIn(editor.design, 'drbd-replica')).toEqual(['Primary', 'Secondary']);
  expect(rolesIn(editor.design, 'server', 'docs')).toEqual(['Master', 'Slave']);
  const titled: Design = { ...editor.design, look: 'kolab', view: { ...editor.design.view, titles: 'roles' } };
  expect(rolesIn(titled, 'server')).toEqual(['active', 'passive']);
  expect(rolesIn(titled, 'server', 'docs')).toEqual(['Master', 'Slave']);
  expect(rolesIn(titled, 'drbd-replica', 'docs')).toEqual([undefined, undefined]);
  editor.fill('r0', 'mode', 'dual-primary');
  expect(rolesIn(editor.design, 'server')).toEqual(['active', 'active']);
  expect(rolesIn(editor.design, 'drbd-replica')).toEqual(['Primary', 'Primary']);
});
