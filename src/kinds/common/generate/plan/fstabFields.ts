import { type ConfigLine } from '#bundle/files/configFragment.ts';
import { type LineChange } from '#bundle/plan/tableChanges.ts';
import type { ElementId } from '#core/model/element.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { unescapeOctal } from '#formats/fstab/quoteFstab.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { knownNames } from './hostsSteps.ts';

export function fstabOf(hostId: ElementId, { files, hostNames }: ChangeSide): ReturnType<ChangeSide['files']['get']> {
  return files.get(`hosts/${hostNames.get(hostId)}/etc/fstab`);
}

export const fieldOf = (line: ConfigLine | undefined, at: number): string =>
  unescapeOctal(line?.text.split(' ')[at] ?? '');
export const pointOf = (line: ConfigLine | undefined): string => fieldOf(line, 1);
export const isNfs = (line: ConfigLine | undefined): boolean => /^nfs4?$/.test(fieldOf(line, 2));

/** A line keeps the options that it has on the host, unless they change. */
export function editCommand({ key, before, after }: LineChange): string {
  const [source = '', ...rest] = after?.text.split(' ') ?? [];
  if (isNfs(after) && before?.text.endsWith(` ${rest.join(' ')}`))
    return ['set_source', key, source].map(quoteShell).join(' ');
  return ['set_line', '/etc/fstab', '2', key, ...(after ? [after.text] : [])].map(quoteShell).join(' ');
}

export function serverAddressOf(line: ConfigLine, hostId: ElementId, side: ChangeSide): string | undefined {
  const [server = ''] = fieldOf(line, 0).split(':/');
  if (isIpAddress(server)) return server;
  return knownNames(hostId, side)
    .map(({ text }) => text.split(' '))
    .find((words) => words.includes(server))?.[0];
}
