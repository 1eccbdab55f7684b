import { textOf, type ConfigFile } from '#bundle/files/configFragment.ts';
import { addCorosyncBlock, copyItems, renameInResource } from './editSettings.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { fieldsOf, itemsOf, putFile, splitStatement, TABLES, type HostItems } from './hostItems.ts';
import { simpleCommands } from './simpleCommands.ts';

/** A host as a script sees it. */
export interface Shell {
  readonly host: string;
  readonly items: HostItems;
  /** The peers and bricks of GlusterFS, which all hosts share. */
  readonly pool: HostItems;
  /** The files of the plan or bundle, by path. */
  readonly files: ReadonlyMap<string, ConfigFile>;
  /** The host from which the step copies files, and their paths. */
  readonly copied?: { readonly items: HostItems | undefined; readonly paths: readonly string[] } | undefined;
  /** Is called before a command that mounts, unmounts, starts or stops something. */
  notify(verb: 'mount' | 'unmount' | 'start' | 'stop' | 'use', name: string): void;
}

type Command = (args: readonly string[], shell: Shell) => void;

const ANYONE = { ownerIds: [] } as const;

/** Applies the commands of a script to the items of a host. A command that is not listed here changes none of them. */
export function runCommands(script: string, shell: Shell): void {
  for (const [name = '', ...args] of simpleCommands(script)) {
    const [path = '', ...options] = name === 'bash' ? args : [];
    const called = shell.files.get(path.replace('$BUNDLE/', '').replace('$HOST', shell.host));
    // With arguments, the script of a brick only formats.
    if (called && options.length === 0) runCommands(textOf(called.lines), shell);
    if (/^(?:drbdadm|gluster_(?:probe|change_bricks))$/.test(name)) shell.notify('use', name);
    if (Object.hasOwn(COMMANDS, name)) COMMANDS[name]?.(args, shell);
  }
}

/** The address that /etc/hosts gives to the server of an NFS mount. */
export function serverAddressOf(source: string, items: HostItems): string | undefined {
  const [server = ''] = source.split(':/');
  if (isIpAddress(server)) return server;
  return [...itemsOf(items, 'hosts').keys()].map(fieldsOf).find((words) => words.includes(server))?.[0];
}

export function mount(point: string, { items, notify }: Pick<Shell, 'items' | 'notify'>): void {
  if (items.has(`mount ${point}`)) return;
  notify('mount', point);
  const line = items.get(`fstab ${point}`);
  const [source = '', , type = ''] = fieldsOf(line?.value ?? '');
  // A GlusterFS client needs its source only to fetch the layout, and an NFS client keeps the address that it has resolved.
  const value =
    type === 'glusterfs'
      ? source.replace(/^.*:/, '')
      : type.startsWith('nfs')
        ? `${source} ${serverAddressOf(source, items)}`
        : source;
  if (line) items.set(`mount ${point}`, { value, ownerIds: line.ownerIds });
}

const unmount: Command = (args, { items, notify }) => {
  const point = args.find((word) => word.startsWith('/')) ?? '';
  if (items.has(`mount ${point}`)) notify('unmount', point);
  items.delete(`mount ${point}`);
};

const setLine: Command = ([file = '', , key = '', line], { items }) => {
  const [kind, field] = TABLES.get(file) ?? [];
  if (!kind) return;
  const name = `${kind} ${field === 0 ? key : fieldsOf(key).join(' ')}` as const;
  if (line === undefined) items.delete(name);
  else items.set(name, { value: line, file, ownerIds: items.get(name)?.ownerIds ?? [] });
};

function setStatement(
  items: HostItems,
  key: `${'corosync' | 'drbd'} ${string}`,
  file: string,
  statement: string | undefined,
): void {
  const block = key.replace(/ ([^\s[]+(?:\[[^\]]*\])?)$/, '/$1');
  for (const one of items.keys())
    if (one === key || one.startsWith(`${block} `) || one.startsWith(`${block}/`)) items.delete(one);
  if (statement) items.set(key, { ...ANYONE, value: splitStatement(statement)[1], file });
}

const changeBricks: Command = ([verb, volume, ...words], { pool }) => {
  const bricks = words.filter((word) => word.includes(':/'));
  const added = verb === 'replace-brick' ? bricks.slice(1) : verb === 'add-brick' ? bricks : [];
  if (verb !== 'add-brick' && verb !== 'replace-brick' && verb !== 'remove-brick') return;
  for (const brick of bricks) pool.delete(`brick ${volume} ${brick}`);
  for (const brick of added) pool.set(`brick ${volume} ${brick}`, { ...ANYONE, value: '' });
};

const COMMANDS: Readonly<Record<string, Command>> = {
  put_file: ([path = ''], { items, files, host }) =>
    putFile(items, path, files.get(`hosts/${host}${path}`)?.lines ?? []),
  rm: (args, { items }) => {
    for (const path of args) if (path.startsWith('/etc/')) putFile(items, path, []);
  },
  set_line: setLine,
  set_source: ([point = '', source = ''], shell) => {
    const line = shell.items.get(`fstab ${fieldsOf(point).join(' ')}`)?.value;
    if (line) setLine(['/etc/fstab', '2', point, line.replace(/^\S+/, () => source)], shell);
  },
  corosync_edit: ([blocks = '', name, statement], { items }) => {
    const isBlock = statement?.endsWith('}') === true;
    setStatement(items, `corosync ${blocks} ${name}`, '/etc/corosync/corosync.conf', isBlock ? undefined : statement);
    if (isBlock) addCorosyncBlock(items, blocks, statement);
  },
  install_copies: (_, { items, copied }) => copyItems(items, copied?.items, copied?.paths ?? []),
  drbd_rename: ([resource = '', from = '', to = ''], { items }) => renameInResource(items, resource, from, to),
  drbd_set_host: ([resource, host, volume, name, statement], { items }) => {
    const block = `resource ${resource}/on ${host}${volume ? `/volume ${volume}` : ''}`;
    setStatement(items, `drbd ${block} ${name}`, `/etc/drbd.d/${resource}.res`, statement);
  },
  drbd_set: ([resource, section, name, statement], { items }) =>
    setStatement(items, `drbd resource ${resource}/${section} ${name}`, `/etc/drbd.d/${resource}.res`, statement),
  mount: ([point = '', other], shell) => {
    if (point.startsWith('/') && other === undefined) mount(point, shell);
  },
  mount_brick: ([, point = '', line = ''], shell) => {
    if (point === '') return;
    if (!shell.items.has(`fstab ${point}`)) setLine(['/etc/fstab', '2', point, line], shell);
    mount(point, shell);
  },
  umount: unmount,
  gluster_unmount: unmount,
  systemctl: ([verb = '', ...args], { items, notify }) => {
    const isNow = args.includes('--now');
    const starts = verb === 'start' || (verb === 'enable' && isNow);
    if (!starts && verb !== 'stop' && !(verb === 'disable' && isNow)) return;
    for (const unit of args.filter((word) => /^[a-z]/i.test(word))) {
      if (starts || items.has(`unit ${unit}`)) notify(starts ? 'start' : 'stop', unit);
      if (starts) items.set(`unit ${unit}`, { ...ANYONE, value: 'running' });
      else items.delete(`unit ${unit}`);
    }
  },
  install_packages: (names, { items }) => {
    for (const name of names) items.set(`package ${name}`, { ...ANYONE, value: 'installed' });
  },
  open_port: ([protocol, ports, source], { items }) =>
    void items.set(`port ${protocol} ${ports} ${source}`, { ...ANYONE, value: 'open' }),
  gluster_probe: ([name], { pool }) => void pool.set(`peer ${name}`, { ...ANYONE, value: '' }),
  gluster_change_bricks: changeBricks,
  gluster_cli: ([subject, ...args], shell) => {
    if (subject === 'volume') changeBricks(args, shell);
    if (subject === 'peer' && args[0] === 'detach') shell.pool.delete(`peer ${args[1]}`);
  },
};
