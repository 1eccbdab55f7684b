import { expect, test } from 'vitest';
import { designOf } from '#tests/support/designOf.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';
import { findNextSteps } from './findNextSteps.ts';

function stepsOf(editor: TestEditor, name: string): string[] {
  return findNextSteps(editor.design, editor.find(name).id).steps.map(({ label }) => label);
}

test('the next steps lead from two servers to a mounted DRBD resource', () => {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('server');
  expect(stepsOf(editor, 'alice')[0]).toBe('Add a data disk to alice');
  editor.drop('disk-data', 'alice');
  expect(stepsOf(editor, 'alice')).toContain('Replicate alice to bob');
  editor.drop('disk-data', 'bob');
  expect(stepsOf(editor, 'vdb on alice')).toContainEqual(expect.stringMatching(/^Replicate .* on alice to .* on bob$/));
  editor.link('vdb on alice', 'vdb on bob');
  expect(stepsOf(editor, 'vdb on alice')).toContainEqual(expect.stringMatching(/^Mount /));
});

test('a spare server is not suggested as a witness, nor a server for a hypervisor', () => {
  const editor = startEditor(designOf('drbd-single-primary'));
  const spare = editor.drop('server');
  const hypervisor = editor.drop('hypervisor');
  expect(stepsOf(editor, spare.name).join()).not.toContain('quorum device');
  expect(stepsOf(editor, hypervisor.name).join()).not.toMatch(/alice|every node/);
});

test('a cluster node is not offered the fence device of its peer', () => {
  const editor = startEditor();
  editor.drop('cluster');
  editor.drop('server', 'Cluster 1');
  editor.drop('server', 'Cluster 1');
  expect(editor.find('fence_bob')).toBeDefined();
  expect(stepsOf(editor, 'alice').join()).not.toContain('fence_bob');
});
