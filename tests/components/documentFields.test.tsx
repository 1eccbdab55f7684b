import { act, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { DocumentFields } from '#app/features/document/DocumentFields.tsx';
import { SectionFields } from '#app/features/document/SectionFields.tsx';
import { currentDesign, undoStep, useEditor } from '#app/state/store.ts';
import { field, renderEditor, user } from './renderEditor.tsx';

function Fields() {
  const settings = useEditor((state) => state.history.present.document);
  return (
    <>
      <DocumentFields settings={settings} />
      <SectionFields settings={settings} hasOptions={false} />
    </>
  );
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

test('an own section is typed, keeps its text on Esc, moves with the focus, and comes back with Undo', async () => {
  await renderEditor('nas', <Fields />);
  const press = (name) => user.click(screen.getByRole('button', { name }));
  await press('Add a section');
  await user.keyboard('Purpose');
  await user.type(field('Text'), 'Mail{Enter}for all{Escape}');
  const section = { title: 'Purpose', text: 'Mail\nfor all' };
  expect(currentDesign().document).toEqual({ ownSections: [{ ...section, after: 'options' }] });
  await press('Move up');
  expect(currentDesign().document).toEqual({ ownSections: [section] });
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Move up' }));
  await press('Remove section');
  expect(currentDesign()).not.toHaveProperty('document');
  act(undoStep);
  expect(field('Text').value).toBe(section.text);
});
