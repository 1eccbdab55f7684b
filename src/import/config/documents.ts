import type { Format, ConfigDocument } from './formats.ts';
import { PACEMAKER_FORMATS } from './pacemakerFormats.ts';

/** A document and the machine that it comes from. */
export type HostDocument<F extends Format = Format> = ConfigDocument<F> & {
  /** The host name if it is known, and otherwise a label that the documents of one machine share. */
  readonly machine: string;
};

export type Documents = <F extends Format>(...formats: readonly F[]) => readonly HostDocument<F>[];

export function shortName(name: string): string {
  return (name.split('.', 1)[0] ?? '').toLowerCase();
}

/** Assigns each document to a host: by its prompt or header, or by a folder or file that is named after a host. */
export function assignHosts(documents: readonly ConfigDocument[]): Documents {
  const select = <D extends ConfigDocument>(list: readonly D[], formats: readonly Format[]): D[] =>
    list.filter(({ format }) => formats.includes(format));
  const known = new Map(
    namesIn((...formats) => select(documents, formats) as never).map((name) => [shortName(name), name]),
  );
  const copies = new Map<string, string[]>();
  const assigned = documents.map((document) => {
    const host =
      shortName(document.host ?? 'localhost') === 'localhost' ? hostInPath(document.at.file, known) : document.host;
    if (host !== undefined) return { ...document, host, machine: host.toLowerCase() };
    const folder = document.at.file.replace(/(?:^|\/)(?:(?:etc|drbd\.d|corosync)\/.*|[^/]*)$/, '');
    // A machine has one fstab and one list of block devices, so a second file belongs to another machine.
    const key = `${folder} ${document.format}`;
    const files = /^(?:fstab|lsblk)$/.test(document.format) ? (copies.get(key) ?? []) : [];
    if (files.at(-1) !== document.at.file) files.push(document.at.file);
    copies.set(key, files);
    return { ...document, host: undefined, machine: `${folder}/${files.length}` };
  });
  return (...formats) => select(assigned, formats) as never;
}

function namesIn(documents: Documents): readonly string[] {
  return [
    ...documents('hosts').flatMap(({ content }) => content.map(({ name }) => name)),
    ...documents('gluster-text', 'gluster-xml', 'gluster-commands').flatMap(({ content }) =>
      ('volumes' in content ? content.volumes : content).flatMap(({ bricks }) => bricks.map(({ host }) => host)),
    ),
    ...documents('drbd').flatMap(({ content }) =>
      content.resources.flatMap(({ hosts }) => hosts.flatMap(({ name }) => name ?? [])),
    ),
    ...documents('corosync').flatMap(({ content }) =>
      content.nodes.flatMap(({ settings }) =>
        settings.flatMap(({ name, value }) => (name === 'name' || name === 'ring0_addr' ? [value] : [])),
      ),
    ),
    ...documents(...PACEMAKER_FORMATS).flatMap(({ content }) => content.nodes.map(({ name }) => name)),
  ].filter((name) => /^[a-z]/i.test(name) && !name.includes(':'));
}

function hostInPath(path: string, known: ReadonlyMap<string, string>): string | undefined {
  const folders = path.split('/');
  const file = folders.pop() ?? '';
  // In a Quorate bundle, the folder below `hosts/` names the host.
  const inBundle = folders.findLast((_, at) => folders[at - 1] === 'hosts');
  const etc = folders.lastIndexOf('etc');
  const candidates =
    etc < 0
      ? [...folders.slice(-2), ...file.split(/[._]/), file.replace(/-[^-]*$/, '')]
      : folders.slice(0, etc).slice(-1);
  return inBundle ?? candidates.map((name) => known.get(shortName(name))).findLast(Boolean);
}
