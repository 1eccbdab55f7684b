import type { Command } from '#cli/command.ts';
import { printConditions, printOption } from '#cli/help.ts';
import type { Option } from '#cli/options.ts';

/** Text with its options as code. */
function withCode(text: string): string {
  return text.replace(/(?<![\w"-])(?:--style \w+|--[a-z-]+|-o)\b/g, '`$&`');
}

function printItem(name: string, option: Option, users: readonly string[] = []): string {
  const notes = [...users, ...(option.isRequired ? ['required'] : [])].join(', ');
  return `- \`${printOption(name, option)}\`${notes && ` (${notes})`}: ${withCode(option.help)}`;
}

/** The commands and their options as Markdown. An option of several commands is listed once, after them. */
export function printCommands(commands: ReadonlyMap<string, Command>): string {
  const uses = [...commands].flatMap(([command, { options }]) =>
    Object.entries(options).map(([name, option]) => ({ command, name, option })),
  );
  const byOption = Map.groupBy(uses, ({ option }) => option);
  const sections = [...commands].flatMap(([name, command]) => {
    const { operands, summary, details = '', options } = command;
    const own = Object.entries(options).filter(([, option]) => byOption.get(option)?.length === 1);
    return [
      `## ${name}`,
      `${operands.length > 0 ? `\`${operands.join(' ')}\`: ` : ''}${withCode(`${summary} ${details}`.trim())}`,
      own.map(([key, option]) => printItem(key, option)).join('\n'),
      withCode(printConditions(command).join('\n')),
    ];
  });
  const shared = [...byOption.values()].flatMap((all) => {
    const users = all.map(({ command }) => command);
    return all.length > 1 ? printItem(all[0].name, all[0].option, users) : [];
  });
  return [...sections, '## Shared options', shared.join('\n')].filter(Boolean).join('\n\n');
}
