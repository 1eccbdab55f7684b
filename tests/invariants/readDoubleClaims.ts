import { parseXml, XmlElement } from '@rgrove/parse-xml';

// Reads generated files as the hosts would. It imports nothing of Quorate, and knows no design.

type Files = ReadonlyMap<string, string>;

/** Records that `owner` uses a thing. */
type Use = (thing: string, owner: string) => void;

/** The things that have two owners in a bundle, and the volumes that have two managers. */
export function readDoubleClaims(files: Files): string[] {
  const owners = new Map<string, Set<string>>();
  const use: Use = (thing, owner) => owners.set(thing, (owners.get(thing) ?? new Set()).add(owner));
  for (const [path, text] of files) {
    const [, host, name] = /^hosts\/([^/]+)\/(.*)/.exec(path) ?? [];
    const code = text.replace(/^\s*#.*$/gm, '');
    if (host) readHostFile(host, name!, code, use);
    if (path.endsWith('cib.xml')) readCib(path, files, use);
    for (const [node, group] of groupsMadeBy(code, files)) use(`${node}: volume group ${group}`, path);
  }
  return [...owners].flatMap(([thing, own]) => {
    const disk = /: device \/dev\/[sv]d[a-z]+\d+$/.test(thing) ? owners.get(thing.replace(/\d+$/, '')) : undefined;
    const all = [...own, ...(disk ?? [])];
    return all.length > 1 ? `${thing}: ${all.join(' and ')}` : [];
  });
}

/** The volume groups that a script creates, each with every host that sees it. */
function groupsMadeBy(script: string, files: Files): (readonly [string, string])[] {
  return [...script.matchAll(/^\s*vgcreate .*?(\S+) \S+$/gm)].flatMap(([, group]) =>
    hostsWith(/^disk=(\S+)/m.exec(script)?.[1], files).map((host) => [host, group!] as const),
  );
}

/** Hosts can know different storage by the same name. A volume group is identified by its script, and a LUN by its WWID. */
function identityOf(name: string, host: string, files: Files): string {
  const alias = name.replace('/dev/mapper/', '');
  const maps = files.get(`hosts/${host}/etc/multipath.conf`)?.matchAll(/wwid (\S+)\s+alias "(\S+)"/g) ?? [];
  if (alias !== name) return [...maps].find((map) => map[2] === alias)?.[1] ?? name;
  const isMaker = (text: string) => groupsMadeBy(text, files).some(([node, group]) => node === host && group === name);
  return [...files].find(([, text]) => text.includes('vgcreate') && isMaker(text))?.[0] ?? name;
}

function hostsWith(device: string | undefined, files: Files): string[] {
  const lines = [`alias "${device?.replace('/dev/mapper/', '')}"`, `device ${device} `];
  return [...files].flatMap(([path, text]) =>
    path.startsWith('hosts/') && lines.some((line) => text.includes(line)) ? path.split('/')[1]! : [],
  );
}

function readHostFile(host: string, name: string, text: string, use: Use): void {
  const rows = text
    .split('\n')
    .filter(Boolean)
    .map((line) => line.trim().split(/\s+/));
  const useDevice = (device: string, owner: string) => {
    use(`${host}: device ${device}`, owner);
    const [, group] = /^\/dev\/(?!mapper)([^/]+)\/[^/]+$/.exec(device) ?? [];
    if (group && owner.endsWith('.res')) use(`${host}: volume group ${group}`, 'local disks');
  };
  for (const [at, [first = '', second = '', third = '']] of rows.entries()) {
    if (name === 'addresses') use(`address ${first}`, `${host} ${at}`);
    if (name === 'etc/hosts' && second !== 'localhost') use(`${host}: name ${second}`, first);
    if (name === 'etc/fstab') use(`${host}: mount point ${second}`, `fstab ${at}`);
    if (name === 'etc/fstab' && first.startsWith('/dev/')) useDevice(first, 'a filesystem');
    if (name === 'etc/exports')
      for (const thing of [first, /fsid=\d+/.exec(second)]) use(`${host}: export ${thing}`, `${at}`);
    if (name === 'etc/multipath.conf' && first === 'alias') {
      const wwid = rows[at - 1]![1]!;
      use(`${host}: alias ${second}`, wwid);
      use(`WWID ${wwid}`, second);
    }
    if (first.startsWith('InitiatorName=')) use(`IQN ${first.split('=')[1]}`, host);
    if (first === 'log_in') {
      use(`IQN ${second}`, 'an array');
      use(`address ${third.split(':')[0]}`, second);
      use(`${host}: portal ${third}`, `${at}`);
    }
    if (first === 'nodeid:' || first === 'node-id') use(`${host}: ${name} node ${second}`, `${at}`);
    if (first === 'cluster_name:') use(`cluster name ${second}`, text.match(/\bname: \S+/g)?.join() ?? '');
    if (first === 'resource') use(`${host}: resource ${second}`, `${name} ${at}`);
    if (first === 'device' && name.endsWith('.res')) use(`${host}: device ${second}`, name);
  }
  const own = name.endsWith('.res') ? (text.split(`  on ${host} {`)[1]?.split('\n  }')[0] ?? '') : '';
  for (const [, port] of own.matchAll(/address \S+:(\d+);/g)) use(`${host}: port ${port}`, name);
  for (const [at, [, disk]] of [...own.matchAll(/disk (\/\S+);/g)].entries()) useDevice(disk!, `${at} of ${name}`);
  for (const [, port] of text.matchAll(/listen-port (\d+)/g)) use(`${host}: port ${port}`, name);
}

function descendants(parent: XmlElement, name: string): XmlElement[] {
  return parent.children.flatMap((child) =>
    child instanceof XmlElement ? [...(child.name === name ? [child] : []), ...descendants(child, name)] : [],
  );
}

function readCib(path: string, files: Files, use: Use): void {
  const cib = parseXml(files.get(path)!).root!;
  const nodes = descendants(cib, 'node').map(({ attributes }) => attributes['uname']!);
  for (const node of nodes) use(`node ${node}`, path);
  for (const primitive of descendants(cib, 'primitive')) {
    const { id, type } = primitive.attributes;
    const owner = `${id} in ${path}`;
    const values = Object.fromEntries(
      descendants(primitive, 'nvpair').map(({ attributes }) => [attributes['name'], attributes['value']]),
    );
    const ids = [id, (primitive.parent as XmlElement).attributes['id']];
    const banned = descendants(cib, 'rsc_location')
      .filter(({ attributes }) => ids.includes(attributes['rsc']))
      .flatMap((location) => [
        ...(location.attributes['score'] === '-INFINITY' ? [location.attributes['node']] : []),
        ...descendants(location, 'expression').map(({ attributes }) => attributes['value']),
      ]);
    const hosts = nodes.filter((node) => !banned.includes(node));
    if (type === 'fence_ipmilan')
      for (const target of values.pcmk_host_list.split(/[ ,]/)) use(`address ${values.ip}`, `BMC of ${target}`);
    if (type === 'fence_apc_snmp') use(`address ${values.ip}`, 'a PDU');
    if (type === 'fence_sbd' && values.devices?.includes('/dev/drbd'))
      ['SBD', 'DRBD'].forEach((user) => use(values.devices, user));
    if (type === 'IPaddr2') use(`address ${values.ip}`, owner);
    if (type === 'iSCSITarget') use(`IQN ${values.iqn}`, owner);
    for (const host of hosts) {
      if (type === 'drbd') use(`manager of ${values.drbd_resource}`, path);
      if (type === 'LVM-activate') use(`manager of volume group ${identityOf(values.vgname, host, files)}`, path);
      if (type === 'Filesystem') use(`${host}: mount point ${values.directory}`, owner);
      if (type === 'Filesystem' && values.device.startsWith('/dev/mapper/'))
        use(`manager of ${identityOf(values.device, host, files)}`, path);
      if (type === 'exportfs') use(`${host}: fsid ${values.fsid}`, values.directory);
      if (type === 'nfsserver') use(`${host}: port 2049`, 'nfsd');
    }
  }
}
