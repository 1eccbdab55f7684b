import { act, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { DocumentFields } from '#app/features/document/DocumentFields.tsx';
import { currentDesign, undoStep, useEditor } from '#app/state/store.ts';
import { field, renderEditor, user } from './renderEditor.tsx';

function Fields() {
  return <DocumentFields settings={useEditor((state) => state.history.present.document)} />;
}

test('each setting of the document is one undo step, and defaults are not stored', async () => {
  await renderEditor('nas', <Fields />);
  await user.type(field('Customer'), 'ACME Ltd ');
  await user.selectOptions(field('Paper size'), 'US Letter');
  await user.click(field('Summary'));
  expect(currentDesign().document).toEqual({
    customer: 'ACME Ltd',
    paper: 'letter',
    sections: ['design', 'failures', 'requirements', 'risks'],
  });
  expect(useEditor.getState().history.past).toHaveLength(3);
  act(undoStep);
  expect(screen.getByRole('checkbox', { name: 'Summary', checked: true })).toBeDefined();
  await user.selectOptions(field('Paper size'), 'A4');
  await user.clear(field('Customer'));
  expect(currentDesign()).not.toHaveProperty('document');
});
