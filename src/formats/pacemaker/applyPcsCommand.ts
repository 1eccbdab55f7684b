import { RUNNING_STATE_ONLY, type Command } from '../config/command.ts';
import { leaveOut } from '../config/source.ts';
import { assignmentsIn } from '../config/splitWords.ts';
import { changeSettings, reportUnsupportedCommand, type ConfigEditor } from './configEditor.ts';
import { clusterNode } from './pacemakerConfig.ts';
import { namesIn, readPcsCommand, splitAt, type PcsCommand } from './pcsCommand.ts';
import { applyConstraintCommand } from './pcsConstraintCommands.ts';
import { applyResourceCommand } from './pcsResourceCommands.ts';

const RUNNING_STATE =
  /^(?:cluster (?:auth|start|stop|enable|disable|sync|reload|kill)|host (?:de)?auth|(?:resource|stonith) (?:cleanup|refresh|restart|debug-\w+|failcount|fence|confirm))$/;

/**
 * Applies a command of pcs 0.9 to 0.12, or reports why it cannot. A command on a file (`-f`) counts as pushed to the cluster.
 * @throws ConfigError
 */
export function applyPcsCommand(editor: ConfigEditor, call: Command): void {
  const command = readPcsCommand(call);
  if (RUNNING_STATE.test(command.words.slice(0, 2).join(' ')))
    leaveOut(editor.report, command, RUNNING_STATE_ONLY, 'note');
  else if (!apply(editor, command)) reportUnsupportedCommand(editor, command.at);
  const agent = /Agent '(\S+)' is not installed/.exec(call.answer?.text ?? '')?.[1];
  if (call.answer && agent !== undefined)
    (editor.lists.missingAgents ??= []).push({ name: command.words[2] ?? '', value: agent, at: call.answer });
}

function apply(editor: ConfigEditor, command: PcsCommand): boolean {
  const { words, at } = command;
  const [level, action = '', ...rest] = words;
  const { properties, resourceDefaults, operationDefaults, levels } = editor.lists;
  const isOperationDefault = action === 'op' && rest[0] === 'defaults';
  if (level === 'resource' && (action === 'defaults' || isOperationDefault)) {
    if (rest.includes('rule')) return false;
    const list = isOperationDefault ? operationDefaults : resourceDefaults;
    for (const setting of assignmentsIn(rest, at))
      if (setting.name !== 'id' && setting.name !== 'score') list.push(setting);
  } else if (level === 'property' && action === 'set')
    for (const setting of assignmentsIn(rest, at)) properties.push(setting);
  else if (level === 'property' && action === 'unset')
    for (const name of rest) properties.push({ name, value: '', at });
  else if (level === 'stonith' && action === 'level') {
    const [verb, index = '', target = '', ...devices] = namesIn(rest);
    if (verb !== 'add' || !/^\d$/.test(index) || /^(?:regexp|attrib)%/.test(rest[2] ?? '')) return false;
    const deviceIds = devices.flatMap((word) => word.split(','));
    levels.push({ target: target.replace(/^node%/, ''), index: Number(index), deviceIds, at });
  } else if (level === 'resource' || level === 'stonith') return applyResourceCommand(editor, command);
  else if (level === 'constraint') return applyConstraintCommand(editor, command);
  else if (level === 'cluster' && action === 'setup') setUp(editor, command);
  else if (level === 'cluster' && action.startsWith('cib')) return true;
  else return (level === 'cluster' || level === 'node') && changeNodes(editor, command);
  return true;
}

function setUp(editor: ConfigEditor, { words, options, at }: PcsCommand): void {
  const [head = []] = splitAt(words.slice(2), /^(?:transport|totem|quorum)$/);
  const [name, ...nodes] = [...(options.has('--name') ? [options.get('--name') ?? ''] : []), ...namesIn(head)];
  if (name !== undefined) editor.lists.properties.push({ name: 'cluster-name', value: name, at });
  // In pcs 0.9, the address of the second ring follows a comma.
  for (const node of nodes) editor.putNode(clusterNode(node.split(',', 1)[0] ?? '', at));
  editor.report(at, 'Only the names of the cluster and its nodes were imported. Add /etc/corosync/corosync.conf.');
}

function changeNodes(editor: ConfigEditor, { words: [, action = '', ...rest], at }: PcsCommand): boolean {
  const [, undone, name] = /^(un)?(standby|maintenance)$/.exec(action) ?? [];
  const [first = '', second] = rest;
  if (name !== undefined && rest.length > 0) {
    for (const node of rest)
      changeSettings(editor.requireNode(node, at)?.attributes, [{ name, value: undone ? '' : 'on', at }]);
  } else if ((action === 'attribute' || action === 'utilization') && second !== undefined) {
    const node = editor.requireNode(first, at);
    changeSettings(action === 'attribute' ? node?.attributes : node?.utilization, assignmentsIn(rest, at));
  } else if (action === 'node' && first === 'add' && second !== undefined) editor.node(second, at);
  else if (action === 'node' && /^(?:remove|delete)$/.test(first) && second !== undefined) editor.remove(second, at);
  else return false;
  return true;
}
