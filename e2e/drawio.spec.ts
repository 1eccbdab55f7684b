import { fileURLToPath } from 'node:url';
import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

/** The graph library on which draw.io is built. */
const MXGRAPH = fileURLToPath(import.meta.resolve('mxgraph/javascript/mxClient.min.js'));

test('the draw.io export opens in mxGraph with containers, attached connectors and names as text', async ({
  workbench,
  page,
  context,
}, testInfo) => {
  const hostile = '<img src=x onerror=marker=1> & "co"';
  await workbench.startFrom('DRBD, cross-link');
  await workbench.part(testIds.inspector).getByLabel('Preset', { exact: true }).selectOption('Everything');
  await workbench.drawn(/^OS Disk, .*in bob/).click();
  await page.keyboard.press('F2');
  await page.getByRole('textbox', { name: 'New name for OS Disk' }).fill(hostile);
  await page.keyboard.press('Enter');
  await expect(workbench.figure()).toContainText('onerror');
  const lines = await workbench.figure().locator('[data-kind="arrow"]').count();
  const { name, bytes } = await workbench.exportAs('draw.io file');
  expect(name).toBe('drbd-cross-link.drawio');

  const editor = await context.newPage();
  await editor.setContent('<div id="graph"></div>');
  await editor.evaluate(() => Object.assign(window, { mxLoadResources: false, mxLoadStylesheets: false }));
  await editor.addScriptTag({ path: MXGRAPH });
  const seen = await editor.evaluate((xml) => {
    // oxlint-disable-next-line typescript/no-explicit-any
    const { mxGraph, mxCodec, mxUtils } = window as any;
    const graph = new mxGraph(document.getElementById('graph'));
    graph.setHtmlLabels(true);
    // Plain mxGraph would load an icon for each container.
    graph.foldingEnabled = false;
    const file = mxUtils.parseXml(xml);
    const model = graph.getModel();
    new mxCodec(file).decode(file.querySelector('mxGraphModel'), model);
    const edges = graph.getChildEdges(graph.getDefaultParent());
    const replication = edges.find((edge: { value: string }) => edge.value.includes('DRBD ldap'));
    const end = (): number => graph.view.getState(replication).absolutePoints.at(-1).x;
    const ancestors = [];
    for (let cell = replication.target; cell.vertex; cell = cell.parent) ancestors.push(cell.id);
    const before = end();
    graph.moveCells([model.getCell('group-server-bob')], -50, 0);
    return {
      attached: edges.filter((edge: { source: unknown; target: unknown }) => edge.source && edge.target).length,
      ancestors,
      moved: Math.round(end() - before),
    };
  }, bytes.toString('utf8'));
  await editor.screenshot({ path: testInfo.outputPath('drawio.png') });
  expect(seen).toEqual({
    attached: lines,
    ancestors: ['box-disk-bob-ldap', 'group-server-bob', 'group-cluster-kolab'],
    moved: -50,
  });
  await expect(editor.locator('#graph')).toContainText('<img src=x');
  await expect(editor.locator('#graph img')).toHaveCount(0);
});
