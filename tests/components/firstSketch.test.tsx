import { act, screen, waitFor, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ReadyToDeploy } from '#app/features/bundle/ReadyToDeploy.tsx';
import { useBlockers } from '#app/features/bundle/useBlockers.ts';
import { FindingsPanel } from '#app/features/findings/FindingsPanel.tsx';
import { waive } from '#app/features/findings/resolveFinding.ts';
import { findNextSteps } from '#app/features/inspector/findNextSteps.ts';
import { Inspector } from '#app/features/inspector/Inspector.tsx';
import { currentDesign, useEditor } from '#app/state/store.ts';
import { testIds } from '#app/ui/testIds.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { fixesOf } from '#core/rules/fixDesign.ts';
import { engine } from '#engine/engine.ts';
import { startEditor } from '../support/editor.ts';
import { currentFindings, field, fill, renderEditor, selectElements, user } from './renderEditor.tsx';

function sketch() {
  const editor = startEditor();
  for (const { name } of [editor.drop('server'), editor.drop('server')]) editor.drop('disk-data', name);
  editor.drop('service-postgresql', 'alice');
  editor.link('vdb on alice', 'vdb on bob');
  return editor;
}

const NO_CLUSTER = 'cluster/managed-server-outside-cluster';

test('one cause is one entry with a fix, and is waived as one', async () => {
  await renderEditor(sketch().design, <FindingsPanel />);
  const rows = screen.getAllByTestId(testIds.finding).filter((row) => row.dataset['rule'] === NO_CLUSTER);
  expect(rows).toHaveLength(1);
  within(rows[0]).getByRole('button', { name: /Add a cluster with alice and bob/ });
  const finding = (await currentFindings()).find(({ ruleId }) => ruleId === NO_CLUSTER);
  act(() => waive(finding, 'Switched by hand.'));
  expect(Object.keys(currentDesign().waivers)).toHaveLength(2);
});

test('the fix buttons alone lead from a first sketch to a design without warnings', () => {
  let { design } = sketch();
  const open = () => engine.analyze(design).findings.filter(({ severity }) => severity !== 'info');
  for (let step = 0; step < 5 && open().length > 0; step += 1) {
    expect(open().filter((one) => fixesOf(one).length === 0)).toEqual([]);
    design = fixesOf(open()[0])[0].edit(design, sequentialIds(design.elements));
  }
  expect(open()).toEqual([]);
});

function Blockers() {
  const design = useEditor((state) => state.history.present);
  return <ReadyToDeploy design={design} blockers={useBlockers(design, 'test')} />;
}

test('a missing unit is a field to fill in before the download', async () => {
  const editor = sketch();
  editor.drop('service-custom', 'bob');
  const { container } = await renderEditor(editor.design, <Blockers />);
  expect(container.textContent).toContain('Not ready: 1 item blocks the bundle.');
  expect(screen.queryByRole('img', { name: 'error' })).toBeNull();
  await fill(field('systemd unit'), 'seafile');
  await act(currentFindings);
  await waitFor(() => expect(container.textContent).toContain('Ready to download: Nothing blocks'));
});

test('typing an example value again confirms it', async () => {
  await renderEditor('drbd-single-primary', <Inspector />);
  selectElements('alice');
  await screen.findByText(/Example value/);
  await user.tripleClick(field('Hostname'));
  await user.keyboard('alice{Tab}');
  expect(currentDesign().elements['server-alice'].valueOrigins).toEqual({ hostName: 'entered' });
});

/** Selects a disk whose replication would put two services on one port. */
async function showUnsafeStep(beside) {
  const editor = startEditor();
  for (const { name } of [editor.drop('server'), editor.drop('server')]) editor.drop('disk-data', name);
  editor.drop('service-web', 'vdb on alice');
  editor.drop('service-nginx', 'bob');
  const labels = findNextSteps(editor.design, editor.find('vdb on alice').id).steps.map(({ label }) => label);
  expect(labels.join()).toContain('Replicate');
  await renderEditor(
    editor.design,
    <>
      <Inspector />
      {beside}
    </>,
  );
  selectElements('Data Disk');
  return screen.findByRole('region', { name: 'Next steps' });
}

test('a next step that is clicked before its trial is refused with the conflict', async () => {
  // The trials wait while a field has the focus.
  const steps = await showUnsafeStep(<input ref={(input) => input?.focus()} />);
  const before = currentDesign();
  act(() =>
    within(steps)
      .getByRole('button', { name: /Replicate/ })
      .click(),
  );
  expect(currentDesign()).toBe(before);
  expect(useEditor.getState().notice.text).toMatch(/would cause a conflict: .*port/i);
});

test('a next step that would put two services on one port is withdrawn', async () => {
  const steps = await showUnsafeStep();
  await waitFor(() => expect(steps.textContent).not.toContain('Replicate'));
  expect(steps.textContent).toContain('Change the filesystem');
});

test('a step that is also an action of the element is offered once', async () => {
  const editor = startEditor();
  for (const { name } of [editor.drop('server'), editor.drop('server')]) editor.drop('disk-data', name);
  editor.link('vdb on alice', 'vdb on bob');
  await renderEditor(editor.design, <Inspector />);
  selectElements('Data Disk');
  const steps = await screen.findByRole('region', { name: 'Next steps' });
  expect(await within(steps).findAllByRole('button', { name: /^Mount r0 on/ })).toHaveLength(1);
});

test('after a next step, the page that is about to be replaced shows no steps of the new design', async () => {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('disk-data', editor.drop('server').name);
  await renderEditor(editor.design, <Inspector />);
  selectElements('Data Disk');
  const steps = () => screen.getByRole('region', { name: 'Next steps' }).textContent;
  const before = steps();
  const frames = [];
  const spy = vi.spyOn(globalThis, 'requestAnimationFrame').mockImplementation((run) => frames.push(run));
  onTestFinished(() => spy.mockRestore());
  act(() => screen.getByRole('button', { name: /^Replicate .* on alice$/ }).click());
  // On a busy machine, the parts of the inspector follow one by one.
  while (!screen.queryByRole('heading', { name: 'DRBD resource' })) {
    // The focus would move to a new step, and a key would be lost when that step is removed in turn.
    expect(steps()).toBe(before);
    await act(async () => {
      frames.shift()(0);
      await new Promise((resolve) => setTimeout(resolve));
    });
  }
});
