import { RUNNING_STATE_ONLY, type Command } from '../config/command.ts';
import { leaveOut, lineAt, type Report, type Section } from '../config/source.ts';
import { changeSettings, createConfigEditor, reportUnsupportedCommand, type ConfigEditor } from './configEditor.ts';
import { emptyConfig, type PacemakerConfig } from './pacemakerConfig.ts';
import { readCrmStatements, splitCrmStatements, type CrmDefinitions } from './crmStatements.ts';

/** The subcommands of `crm configure` that are not statements. */
const CHANGE = /^(?:delete|rename|modgroup|erase|load|set|edit|filter)$/;
const RUNNING_STATE =
  /^(?:cluster (?:start|stop|restart|enable|disable)|resource (?:cleanup|refresh|reprobe|restart|failcount)|node (?:fence|clearstate))$/;

/**
 * Reads the output of `crm configure show`, or a file of statements and of commands that change them.
 *
 * @throws ConfigError
 */
export function parseCrmsh(section: Section, report: Report): PacemakerConfig {
  const statements = splitCrmStatements(section);
  const start = lineAt(section, 0);
  if (!statements.some(({ keyword }) => keyword === 'crm' || CHANGE.test(keyword)))
    return readCrmStatements(statements, emptyConfig(start), { tags: new Set(), templates: new Map() }, report);
  const editor = createConfigEditor(start, report);
  const apply = createCrmInterpreter(editor);
  for (const { keyword, words, at } of statements)
    apply({ program: 'crm', words: keyword === 'crm' ? words : ['configure', keyword, ...words], at });
  return editor.finish();
}

/** Returns a function that applies a command of crmsh, or reports why it cannot. It throws a `ConfigError` for a malformed statement. */
export function createCrmInterpreter(editor: ConfigEditor): (command: Command) => void {
  const definitions: CrmDefinitions = { tags: new Set(), templates: new Map() };
  return (command) => {
    const { words: all, at } = command;
    const first = all.findIndex((word, index) => !word.startsWith('-') && !/^-[cf]$/.test(all[index - 1] ?? ''));
    const [name = '', keyword = '', ...words] = all.slice(first);
    const level = name.replace(/^conf\w*$/, 'configure').replace(/^res\w*$/, 'resource');
    if (level === 'configure' && keyword === 'delete') {
      for (const id of words) if (!id.startsWith('-')) editor.remove(id, at);
    } else if (level === 'configure' && !CHANGE.test(keyword)) {
      const config = { ...emptyConfig(at), nodes: keyword === 'fencing_topology' ? [...editor.nodes()] : [] };
      readCrmStatements([{ keyword, words, at }], config, definitions, editor.report);
      editor.load(keyword === 'node' ? config : { ...config, nodes: [] });
    } else if (RUNNING_STATE.test(`${level} ${keyword}`)) leaveOut(editor.report, command, RUNNING_STATE_ONLY, 'note');
    else if (level !== 'cib' || keyword !== 'commit') change(editor, { ...command, words: [level, keyword, ...words] });
  };
}

const NODE_STATES: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['standby', ['standby', 'on']],
  ['online', ['standby', 'off']],
  ['maintenance', ['maintenance', 'on']],
  ['ready', ['maintenance', 'off']],
]);
const RESOURCE_STATES: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['start', ['target-role', 'Started']],
  ['stop', ['target-role', 'Stopped']],
  ['manage', ['is-managed', 'true']],
  ['unmanage', ['is-managed', 'false']],
]);

function change(editor: ConfigEditor, { words, at }: Command): void {
  const [level = '', ...rest] = words.filter((word) => !word.startsWith('-'));
  const [action = '', id, node] = rest;
  const [name, value = ''] = (level === 'node' ? NODE_STATES : RESOURCE_STATES).get(action) ?? [];
  if (id === undefined || (level !== 'node' && level !== 'resource')) reportUnsupportedCommand(editor, at);
  else if (name !== undefined) {
    changeSettings(level === 'node' ? editor.requireNode(id, at)?.attributes : editor.require(id, at)?.meta, [
      { name, value, at },
    ]);
  } else if (/^(?:move|migrate|ban)$/.test(action) && rest.length === 3) {
    editor.pin(action === 'ban' ? 'ban' : 'prefer', id, { node, role: 'Started', at });
  } else if (/^(?:clear|unmove|unmigrate|unban)$/.test(action)) editor.unpin(id);
  else if (level === 'resource' && /^(?:param|meta)$/.test(action) && /^(?:set|delete)$/.test(node ?? '') && rest[3]) {
    const resource = editor.require(id, at);
    const list = action === 'param' && resource?.form === 'primitive' ? resource.parameters : resource?.meta;
    changeSettings(list, [{ name: rest[3], value: node === 'set' ? (words[5] ?? '') : '', at }]);
  } else reportUnsupportedCommand(editor, at);
}
