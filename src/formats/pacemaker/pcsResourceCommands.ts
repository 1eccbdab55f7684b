import type { SourceLine } from '#core/model/imported.ts';
import { ConfigError, type Setting } from '../config/source.ts';
import { assignmentsIn } from '../config/splitWords.ts';
import { lastOptionValue } from './cib.ts';
import { changeSettings, requireListCapacity, type ConfigEditor } from './configEditor.ts';
import { knownAgent } from './knownAgents.ts';
import { operationOf, readAgent, type Operation, type Primitive } from './pacemakerConfig.ts';
import { namesIn, splitAt, type PcsCommand } from './pcsCommand.ts';

const CLAUSE = /^(?:op|meta|clone|promotable|master|group|bundle)$/;
const STATES: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['disable', ['target-role', 'Stopped']],
  ['enable', ['target-role', '']],
  ['unmanage', ['is-managed', 'false']],
  ['manage', ['is-managed', '']],
]);

/** Applies `pcs resource` or `pcs stonith`. Returns false if the import does not support the subcommand. */
export function applyResourceCommand(editor: ConfigEditor, command: PcsCommand): boolean {
  const { words, options, at } = command;
  const [, action = '', ...rest] = words;
  const [id = '', ...more] = rest;
  const [name, value = ''] = STATES.get(action) ?? [];
  if (name !== undefined) for (const one of rest) changeSettings(editor.require(one, at)?.meta, [{ name, value, at }]);
  else if (action === 'create') create(editor, command);
  else if (action === 'update') update(editor, id, more, at);
  else if (action === 'meta') changeSettings(editor.require(id, at)?.meta, assignmentsIn(more, at));
  else if (action === 'clone' || action === 'promotable') addClone(editor, id, [action, ...more], at);
  else if (action === 'master') {
    const [first = '', second] = namesIn(rest);
    addClone(editor, second ?? first, [action, ...(second === undefined ? more : [first, ...more.slice(1)])], at);
  } else if (action === 'delete' || action === 'remove') for (const one of rest) removeWithMembers(editor, one, at);
  else if (action === 'unclone') {
    const clone = [editor.find(id), editor.parentOf(id)].find((one) => one?.form === 'clone');
    if (clone) editor.remove(clone.id, at);
  } else if (action === 'ungroup') ungroup(editor, rest, at);
  else if (action === 'group' && id === 'add') addToGroup(editor, more, command);
  else if (action === 'group' && /^(?:remove|delete)$/.test(id)) ungroup(editor, more, at);
  else if (action === 'op' && id === 'add') {
    const resource = editor.require(more[0] ?? '', at);
    if (resource?.form === 'primitive') for (const one of operationsIn(more.slice(1), at)) addOperation(resource, one);
  } else if (action === 'ban' && more.length === 1) {
    const role = options.has('--promoted') || options.has('--master') ? 'Promoted' : 'Started';
    editor.pin('ban', id, { node: more[0], role, at });
  } else if (action === 'clear' && more.length === 0) editor.unpin(id);
  else return false;
  return true;
}

function create(editor: ConfigEditor, command: PcsCommand): void {
  const { words, options, at } = command;
  const [level, , id, type, ...rest] = words;
  if (id === undefined || type === undefined || type.includes('='))
    throw new ConfigError(at, 'A resource requires an id and an agent.');
  const [parameters = [], ...clauses] = splitAt(rest, CLAUSE);
  const primitive: Primitive = {
    form: 'primitive',
    id,
    at,
    agent: readAgent(level === 'stonith' && !type.startsWith('stonith:') ? `stonith:${type}` : type, at, editor.report),
    parameters: assignmentsIn(parameters, at),
    meta: options.has('--disabled') ? [{ name: 'target-role', value: 'Stopped', at }] : [],
    operations: [],
  };
  editor.put(primitive);
  // A "meta" after the clone belongs to the clone since pcs 0.12, and to the primitive before. Infer the version from the settings.
  const isMetaForClone = options.has('--future') || clauses.some(hasCloneSettings);
  let meta = primitive.meta;
  for (const clause of clauses) {
    const [keyword = '', ...own] = clause;
    if (keyword === 'op') for (const operation of operationsIn(own, at)) addOperation(primitive, operation);
    else if (keyword === 'meta') changeSettings(meta, assignmentsIn(own, at));
    else if (keyword === 'group') editor.addToGroup(own[0] ?? '', id, at);
    else if (keyword === 'bundle')
      editor.report(at, 'Bundles are not supported. The resource was imported without its bundle.');
    else {
      const cloneMeta = addClone(editor, id, clause, at);
      if (cloneMeta && isMetaForClone) meta = cloneMeta;
    }
  }
  addDefaultOperations(primitive, options.has('--no-default-ops'));
  const group = options.get('--group');
  if (group !== undefined) addToGroup(editor, [group, id], command);
}

function hasCloneSettings([keyword, ...words]: readonly string[]): boolean {
  return (
    keyword === 'meta' && words.some((word) => /^(?:notify|interleave|(?:clone|promoted|master)-[a-z-]+)=/.test(word))
  );
}

/** pcs adds the operations that the agent suggests, unless the command has one of the same name. It always adds a monitor. */
function addDefaultOperations({ agent, operations, at }: Primitive, isMonitorOnly: boolean): void {
  const given = new Set(operations.map(({ name }) => name));
  const suggested = operationsIn(knownAgent(agent)?.operations.match(/\S+/g) ?? ['monitor'], at);
  operations.push(...suggested.filter(({ name }) => !given.has(name) && (!isMonitorOnly || name === 'monitor')));
}

/** pcs gives a monitor an interval of 60 seconds by default. In a CIB, one without an interval would not recur. */
function operationsIn(words: readonly string[], at: SourceLine): readonly Operation[] {
  const [, ...parts] = splitAt(words, /^[^=]+$/);
  return parts.map(([name = '', ...settings]) => {
    const needsInterval = name === 'monitor' && !settings.some((word) => word.startsWith('interval='));
    return operationOf(name, assignmentsIn(needsInterval ? ['interval=60s', ...settings] : settings, at), at);
  });
}

function addOperation({ operations }: Primitive, operation: Operation): void {
  operations.push(operation);
  requireListCapacity(operations, operation.at);
}

function update(editor: ConfigEditor, id: string, words: readonly string[], at: SourceLine): void {
  const resource = editor.require(id, at);
  if (!resource) return;
  const [first = [], ...clauses] = splitAt(words, /^(?:op|meta)$/);
  changeSettings(resource.form === 'primitive' ? resource.parameters : resource.meta, assignmentsIn(first, at));
  const keyOf = ({ name, settings }: Operation): string => `${name} ${lastOptionValue(settings, 'role')}`;
  for (const [keyword, ...own] of clauses) {
    if (keyword === 'meta') changeSettings(resource.meta, assignmentsIn(own, at));
    if (keyword !== 'op' || resource.form !== 'primitive') continue;
    for (const operation of operationsIn(own, at)) {
      const index = resource.operations.findIndex((one) => keyOf(one) === keyOf(operation));
      if (index < 0) addOperation(resource, operation);
      else resource.operations[index] = operation;
    }
  }
}

/** Adds a clone around a resource, and returns the meta attributes of the new clone. */
function addClone(
  editor: ConfigEditor,
  id: string,
  [form, ...words]: readonly string[],
  at: SourceLine,
): Setting[] | undefined {
  if (!editor.require(id, at)) return undefined;
  const [cloneId = `${id}-${form === 'master' ? 'master' : 'clone'}`] = namesIn(words).filter(
    (word) => word !== 'meta',
  );
  const meta = [...(form === 'clone' ? [] : [{ name: 'promotable', value: 'true', at }]), ...assignmentsIn(words, at)];
  if (editor.parentOf(id)?.id !== cloneId) editor.leaveParent(id);
  editor.put({ form: 'clone', id: cloneId, at, memberIds: [id], meta });
  return meta;
}

function addToGroup(
  editor: ConfigEditor,
  [groupId = '', ...ids]: readonly string[],
  { options, at }: PcsCommand,
): void {
  const before = options.get('--before');
  let after = options.get('--after');
  for (const id of ids.filter((one) => editor.require(one, at))) {
    if (editor.parentOf(id)?.memberIds.length !== 1) editor.leaveParent(id);
    const group = editor.find(groupId);
    const index = group?.form === 'group' ? group.memberIds.indexOf(before ?? after ?? '') : -1;
    editor.addToGroup(groupId, id, at, index < 0 ? undefined : index + Number(before === undefined));
    after &&= id;
  }
}

function ungroup(editor: ConfigEditor, [groupId = '', ...ids]: readonly string[], at: SourceLine): void {
  if (ids.length === 0) editor.remove(groupId, at);
  for (const id of ids) if (editor.parentOf(id)?.id === groupId) editor.leaveParent(id);
}

function removeWithMembers(editor: ConfigEditor, id: string, at: SourceLine): void {
  const pending = [id];
  for (const one of pending) {
    const resource = editor.find(one);
    if (resource && resource.form !== 'primitive') pending.push(...resource.memberIds);
    if (resource || one === id) editor.remove(one, at);
  }
}
