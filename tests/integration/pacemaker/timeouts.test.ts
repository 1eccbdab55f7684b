import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { ManagedResource } from '../../../src/core/resources/managedResource.ts';
import { engine } from '../../../src/engine/engine.ts';
import { templateDesign } from '../../support/drbdVariants.ts';
import { variants } from '../../variants/index.ts';
import { removeFolder, writeConfigs } from '../bundleFolder.ts';
import { ENVIRONMENT, hasTools } from '../hasTools.ts';
import { withOnlineNodes } from '../offline/withOnlineNodes.ts';

/** The actions that Pacemaker runs with a timeout, if the agent has them. */
const ACTIONS = new Set(['start', 'stop', 'monitor', 'promote', 'demote', 'notify', 'reload']);

/** Pacemaker runs these only for a promotable clone, whatever the agent offers. */
const PROMOTION = new Set(['promote', 'demote', 'notify']);

/** Pacemaker's metadata for systemd units, which it prints only while systemd is running. */
const SYSTEMD = ['start', 'stop', 'monitor'].map((name) => `<action name="${name}" timeout="100"/>`).join('');

const SCHEDULER = 'crm_simulate';

const metadata = new Map<string, string>();

function advisedTimeouts({
  standard,
  provider,
  type,
}: ManagedResource['agent']): readonly (readonly [string, number])[] {
  const name = `${standard}:${provider}:${type}`;
  const text =
    standard === 'systemd'
      ? SYSTEMD
      : (metadata.get(name) ??
        execFileSync('crm_resource', ['--show-metadata', name], { env: ENVIRONMENT, encoding: 'utf8' }));
  metadata.set(name, text);
  return [...text.matchAll(/<action name="([^"]+)"[^>]*\stimeout="(\d+)s?"/g)].flatMap(([, action = '', seconds]) =>
    ACTIONS.has(action) ? [[action, Number(seconds)] as const] : [],
  );
}

describe.skipIf(!hasTools('crm_resource', SCHEDULER))('operation timeouts', () => {
  test('every operation of every variant has at least the timeout that its agent advises', () => {
    const resources = variants.flatMap((variant) => engine.analyze(variant.design()).view.managed);
    const tooShort = resources.flatMap(({ agent, operations, form }) => {
      const advice = advisedTimeouts(agent).filter(([action]) => form.type === 'promotable' || !PROMOTION.has(action));
      expect(advice.map(([action]) => action)).toContain('monitor');
      return advice.flatMap(([action, advised]) => {
        const own = operations.filter(({ name }) => name === action).map(({ timeout }) => parseInt(timeout, 10));
        return own.length > 0 && Math.min(...own) >= advised ? [] : [`${agent.type} ${action}: ${advised} s advised`];
      });
    });
    expect([...new Set(tooShort)]).toEqual([]);
  });

  test('the scheduler gives a fence device 60 s to start', () => {
    const folder = writeConfigs(templateDesign('drbd-single-primary'));
    onTestFinished(() => {
      removeFolder(folder);
    });
    const [file, graph] = [join(folder, 'cluster/cib.xml'), join(folder, 'graph.xml')];
    const cib = readFileSync(file, 'utf8');
    writeFileSync(file, withOnlineNodes(cib));
    execFileSync(SCHEDULER, ['--xml-file', file, '--run', '--save-graph', graph], { env: ENVIRONMENT });
    const start = /operation_key="fence_bob_start_0"[^>]*[^/]>[^]*?CRM_meta_timeout="(\d+)"/;
    expect(start.exec(readFileSync(graph, 'utf8'))?.[1]).toBe('60000');
  });
});
