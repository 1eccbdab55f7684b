import { parseTree, type Node } from 'jsonc-parser';
import { findJsonError } from '#core/model/jsonError.ts';
import { readBinarySize } from '../config/readBinarySize.ts';
import { ConfigError, lineAt, lineIndexer, type Located, type Section } from '../config/source.ts';

/** A row of `lsblk -J`. A device with several parents has several rows. */
export interface BlockDevice extends Located {
  readonly path: string;
  readonly type: string | undefined;
  readonly size: number | undefined;
  readonly fsType: string | undefined;
  /** Other ways in which fstab can name it, such as `UUID=…`. */
  readonly tags: readonly string[];
  readonly mountPoints: readonly string[];
  readonly parent: BlockDevice | undefined;
}

/**
 * Reads the output of `lsblk -J` with any columns.
 *
 * @throws ConfigError
 */
export function parseLsblk(section: Section): readonly BlockDevice[] {
  const text = section.lines.join('\n');
  const error = findJsonError(text);
  if (error) throw new ConfigError(lineAt(section, error.line - 1), error.message);
  const indexAt = lineIndexer(section);
  const devices: BlockDevice[] = [];
  const visit = (node: Node, parent: BlockDevice | undefined): void => {
    const read = (name: string): Node | undefined => {
      const value = property(node, name);
      if (value) section.markUsed?.(section.firstLine + indexAt(value.offset));
      for (const { offset } of value?.children ?? []) section.markUsed?.(section.firstLine + indexAt(offset));
      return value;
    };
    const word = (name: string): string | undefined => wordOf(read(name));
    const [name, type] = [word('path') ?? word('name') ?? word('kname'), word('type')];
    const at = lineAt(section, indexAt(node.offset), text.slice(node.offset, node.offset + Math.min(node.length, 400)));
    if (name === undefined) throw new ConfigError(at, 'The device has no name. Include the column NAME.');
    const folder = /^(?:lvm|mpath|crypt|dm)$/.test(type ?? '') ? '/dev/mapper/' : '/dev/';
    const device = {
      at,
      path: name.startsWith('/') ? name : folder + name,
      type,
      size: readBinarySize(word('size') ?? ''),
      fsType: word('fstype'),
      tags: ['uuid', 'label', 'partuuid', 'partlabel'].flatMap((tag) =>
        word(tag) === undefined ? [] : [`${tag.toUpperCase()}=${word(tag)}`],
      ),
      mountPoints: [word('mountpoint'), ...(read('mountpoints')?.children ?? []).map(wordOf)].flatMap(
        (path) => path ?? [],
      ),
      parent,
    };
    devices.push(device);
    for (const child of property(node, 'children')?.children ?? []) visit(child, device);
  };
  for (const node of property(parseTree(text), 'blockdevices')?.children ?? []) visit(node, undefined);
  return devices;
}

function property(node: Node | undefined, name: string): Node | undefined {
  return node?.type === 'object'
    ? node.children?.find(({ children }) => children?.[0]?.value === name)?.children?.[1]
    : undefined;
}

function wordOf(node: Node | undefined): string | undefined {
  return node?.type === 'string' || node?.type === 'number' ? String(node.value) : undefined;
}
