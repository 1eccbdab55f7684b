// The plans for the edits of the schema, with every push to the CIB run through Pacemaker's scheduler.
// With QUORATE_SWEEP=all, the single edits take about 50 minutes of CPU time.
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, test } from 'vitest';
import { textOf } from '../../../src/bundle/files/configFragment.ts';
import { xmlLines } from '../../../src/bundle/files/xmlLines.ts';
import { kindOf } from '../../../src/formats/pacemaker/agents.ts';
import { printCib } from '../../../src/formats/pacemaker/printCib.ts';
import { primitivesOf } from '../../../src/formats/pacemaker/relations.ts';
import { alignDesigns } from '../../../src/plan/alignDesigns.ts';
import { changeContext } from '../../../src/plan/changeContext.ts';
import { collectSteps } from '../../../src/plan/collectSteps.ts';
import { orderSteps } from '../../../src/plan/orderSteps.ts';
import { runningStateOf } from '../../../src/plan/verify/runningStateOf.ts';
import { faultOf } from '../../plan/faultOf.ts';
import { isWholeSweep, outcomeOf, sampledEdits, SWEPT_DESIGNS } from '../../plan/schemaEdits.ts';
import { hasTools } from '../hasTools.ts';
import { withOnlineNodes } from './runningHosts.ts';
import { sample, sampleRuns } from '../../support/full.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-sweep-'));

afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** crm_simulate does not record that it has unfenced a node, so a cluster that unfences would never come to rest. */
const xmlOf = (cib) => textOf(xmlLines(printCib(cib))).replaceAll('value="unfencing"', 'value="nothing"');

const onlineCib = (cib) =>
  withOnlineNodes(
    `<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0">${xmlOf(cib)}<status/></cib>`,
  );

/** crm_simulate leaves the old agent in the history of a resource that it has restarted with a new one. */
function withCurrentAgents(xml) {
  const agents = new Map([...xml.matchAll(/<primitive id="([^"]*)"([^>]*?)\/?>/g)].map(([, id, agent]) => [id, agent]));
  return xml.replace(/<lrm_resource id="([^"]*)"[^>]*[^/]>/g, (old, id) =>
    agents.has(id) ? `<lrm_resource id="${id}"${agents.get(id)}>` : old,
  );
}

/** Runs the scheduler until it has nothing left to do. Returns the CIB then, and the resources that it has interrupted. */
async function settle(xml) {
  const file = join(folder, 'cib.xml');
  const interrupted = [];
  writeFileSync(file, xml);
  for (let round = 0; round < 6; round += 1) {
    const { stdout } = await promisify(execFile)('crm_simulate', [
      '--xml-file',
      file,
      '--simulate',
      '--save-output',
      file,
    ]);
    const actions = [
      ...(/^Transition Summary[^]*?(?=^Executing)/m.exec(stdout)?.[0] ?? '').matchAll(/\* (\S+) +([^\s:]+)/g),
    ];
    if (actions.length === 0) return { xml: readFileSync(file, 'utf8'), interrupted };
    writeFileSync(file, withCurrentAgents(readFileSync(file, 'utf8')));
    interrupted.push(
      ...actions.flatMap(([, action, id]) => (/^(?:Start|Promote|Reload|Fence)$/.test(action) ? [] : id)),
    );
  }
  throw new Error('The scheduler does not come to rest.');
}

/** A running cluster with another configuration. Its nodes stay, and get the attributes that new agents would set. */
function reconfigured(xml, cib) {
  const online = onlineCib(cib);
  const attributes = /<transient_attributes [^]*?<\/transient_attributes>/g;
  const wanted = online.match(attributes) ?? [];
  const added = (old, at) =>
    (wanted[at] ?? '').match(/<nvpair [^>]*>/g)?.filter((pair) => !old.includes(/ id="[^"]*"/.exec(pair)[0])) ?? [];
  let at = 0;
  return xml
    .replace(/<configuration>[^]*<\/configuration>/, () => /<configuration>[^]*<\/configuration>/.exec(online)[0])
    .replace(attributes, (old) =>
      old
        .replace(/<instance_attributes ([^>]*?)\/>/, '<instance_attributes $1></instance_attributes>')
        .replace('</instance_attributes>', `${added(old, at++).join('')}$&`),
    );
}

const settledStarts = new Map();

/** The resources that the scheduler interrupts in a step that does not name them. */
async function unnamedRestarts(design, target) {
  const context = changeContext(design, alignDesigns(design, target), []);
  const { clusters } = runningStateOf(context.current);
  const running = new Map();
  const unnamed = [];
  for (const { push, restarts, title } of orderSteps(collectSteps(context).steps).value.filter((step) => step.push)) {
    const { cib } = clusters.get(push.clusterId);
    const start = onlineCib(cib);
    if (!settledStarts.has(start)) settledStarts.set(start, (await settle(start)).xml);
    const { xml, interrupted } = await settle(
      reconfigured(running.get(push.clusterId) ?? settledStarts.get(start), push.cib),
    );
    running.set(push.clusterId, xml);
    // Clients do not notice when a fence device moves.
    const fences = [cib, push.cib].flatMap(primitivesOf).flatMap((one) => (kindOf(one) === 'fence' ? one.id : []));
    unnamed.push(
      ...interrupted.flatMap((id) => (restarts.includes(id) || fences.includes(id) ? [] : `${title} interrupts ${id}`)),
    );
  }
  return unnamed;
}

const IN_CLUSTER = /^(?:service|guest|mount|floating-address|cluster|member|export|nfs-server)/;

describe.skipIf(!hasTools('crm_simulate'))('Pacemaker restarts nothing that the plan does not name', () => {
  test.for(sample(Object.keys(SWEPT_DESIGNS), (_, at) => isWholeSweep || at % 6 === 0))(
    '%s',
    { timeout: isWholeSweep ? Infinity : undefined },
    async (name) => {
      const design = SWEPT_DESIGNS[name]();
      const [faults, outcomes] = [[], {}];
      for (const { what, make } of sampledEdits(design, sampleRuns(60, 2), IN_CLUSTER)) {
        const target = make();
        const result = outcomeOf(design, target);
        outcomes[result.outcome] = (outcomes[result.outcome] ?? 0) + 1;
        const isPushed = result.plan?.steps.some(({ commands }) => /cib.push/.test(commands.join()));
        const restarts = isPushed
          ? await unnamedRestarts(design, target).catch((error) => [error.message.slice(0, 300)])
          : [];
        faults.push(
          ...[faultOf(design, target, result) ?? [], restarts.slice(0, 3)].flat().map((fault) => `${what}: ${fault}`),
        );
      }
      if (isWholeSweep) console.log(JSON.stringify({ name, outcomes, faults }));
      expect(faults).toEqual([]);
    },
  );
});
