import { childrenOf, type XmlNode } from '../config/readXml.ts';
import { isNo } from './cib.ts';
import type { Status } from './pacemakerConfig.ts';
import { bansOf, failedAction, noFaults, withoutInstance, type FailedAction } from './statusFaults.ts';

/** The exit codes of a resource agent for a running, a promoted and a failed promoted instance, and their degraded forms. */
const RUNNING = /^(?:0|190)$/;
const PROMOTED = /^(?:8|191)$/;

/** Reads where the resources run from the operation history of a CIB. Undefined if it has none. */
export function parseCibStatus(status: XmlNode): Status | undefined {
  const found: Status = { at: status.at, running: [], attributes: [], offline: [], faults: noFaults() };
  const stopped = new Map<string, XmlNode>();
  const states = childrenOf(status, 'node_state');
  for (const state of states) {
    const { at } = state;
    const node = nameOf(state);
    const peer = state.attribute('crmd');
    if (isNo(state.attribute('in_ccm')) || peer === 'offline' || peer === '0') {
      found.offline.push({ name: node, state: state.attribute('expected') === 'member' ? 'unclean' : 'offline', at });
      continue;
    }
    const sets = childrenOf(state, 'transient_attributes', 'instance_attributes');
    for (const pair of sets.flatMap((set) => [
      ...childrenOf(set, 'nvpair'),
      ...childrenOf(set, 'attributes', 'nvpair'),
    ]))
      found.attributes.push({
        node,
        name: pair.attribute('name') ?? '',
        value: pair.attribute('value') ?? '',
        at: pair.at,
      });
    for (const resource of childrenOf(state, 'lrm', 'lrm_resources', 'lrm_resource')) {
      const history = childrenOf(resource, 'lrm_rsc_op');
      const role = roleAfter(history);
      const id = withoutInstance(resource.attribute('id') ?? '');
      for (const op of history.filter(hasFailed)) found.faults.actions.push(readFailure(op, id, node));
      if (role !== 'stopped') found.running.push({ id, node, isPromoted: role === 'promoted', at: resource.at });
      else stopped.set(id, resource);
    }
  }
  for (const ban of bansOf(found.faults.actions, states.map(nameOf))) found.attributes.push(ban);
  const active = new Set(found.running.map(({ id }) => id));
  const promoted = new Set(found.running.flatMap(({ id, isPromoted }) => (isPromoted ? id : [])));
  for (const [id, { at }] of stopped) if (!active.has(id)) found.faults.stopped.push({ id, at });
  for (const { id, at } of found.running) if (!promoted.has(id)) found.faults.unpromoted.push({ id, at });
  return states.some((state) => childrenOf(state, 'lrm').length > 0) || found.attributes.length > 0 ? found : undefined;
}

function nameOf(state: XmlNode): string {
  return state.attribute('uname') ?? state.attribute('id') ?? '';
}

/** The values of `op-status` for an agent that did not complete. */
const EXECUTION: Readonly<Record<string, string>> = { 2: 'Timed Out', 3: 'Not supported', 7: 'Not installed' };

function isProbe(op: XmlNode): boolean {
  return op.attribute('operation') === 'monitor' && (op.attribute('interval') ?? '0') === '0';
}

/** Compares the exit code with the expected one, which is the third field of the transition key (Pacemaker Explained, Operation History). */
function hasFailed(op: XmlNode): boolean {
  const code = op.attribute('rc-code') ?? '0';
  // Pending and canceled operations have no result.
  if (/^-?1$/.test(op.attribute('op-status') ?? '') || op.attribute('operation') === 'notify') return false;
  if (isProbe(op)) return code !== '7' && !RUNNING.test(code) && !PROMOTED.test(code);
  // An agent does not have to implement a recurring monitor.
  if (op.attribute('operation') === 'monitor' && code === '3') return false;
  const fields = op.attribute('transition-key')?.split(':') ?? [];
  if (fields.length < 4) return !RUNNING.test(code) && !PROMOTED.test(code);
  return code !== fields[2] && !/^19[01]$/.test(code);
}

function readFailure(op: XmlNode, resourceId: string, node: string): FailedAction {
  return failedAction({
    resourceId,
    action: isProbe(op) ? 'probe' : (op.attribute('operation') ?? 'operation'),
    node,
    code: Number(op.attribute('rc-code')),
    execution: EXECUTION[Number(op.attribute('op-status'))],
    reason: op.attribute('exit-reason'),
    at: op.at,
  });
}

function roleAfter(history: readonly XmlNode[]): 'stopped' | 'started' | 'promoted' {
  const callOf = (op: XmlNode): number => Number(op.attribute('call-id'));
  let role: ReturnType<typeof roleAfter> = 'stopped';
  for (const op of history.filter((one) => callOf(one) >= 0).toSorted((a, b) => callOf(a) - callOf(b))) {
    const [name, code = ''] = [op.attribute('operation'), op.attribute('rc-code')];
    if (op.attribute('op-status') === '1' || name === 'notify') continue;
    if (name === 'monitor' && code === '7') role = 'stopped';
    else if (PROMOTED.test(code) || (name === 'promote' && code === '0')) role = 'promoted';
    else if (!RUNNING.test(code)) continue;
    else if (name === 'stop' || name === 'migrate_to') role = 'stopped';
    // A recurring monitor of the unpromoted role stays in the history after a promotion.
    else if (name !== 'monitor' || role === 'stopped' || op.attribute('interval') === '0') role = 'started';
  }
  return role;
}
