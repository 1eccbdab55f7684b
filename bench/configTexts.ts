const repeat = (count: number, unit: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => unit(at)).join('\n');

const pairs = (id: string, values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-instance_attributes-${name}" name="${name}" value="${value}"/>`)
    .join('\n');

const cibGroup = (at: number): string => `<group id="g${at}">
<primitive id="fs${at}" class="ocf" provider="heartbeat" type="Filesystem">
<instance_attributes id="fs${at}-instance_attributes">
${pairs(`fs${at}`, { device: `nas:/export/${at}`, directory: `/srv/${at}`, fstype: 'nfs' })}
</instance_attributes>
<operations>${['start', 'stop', 'monitor'].map((name) => `<op id="fs${at}-${name}" name="${name}" interval="0s" timeout="60s"/>`).join('\n')}</operations>
</primitive>
<primitive id="ip${at}" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="ip${at}-instance_attributes">
${pairs(`ip${at}`, { ip: `10.8.${at >> 7}.${(at % 128) + 1}`, cidr_netmask: '16' })}
</instance_attributes>
</primitive>
<primitive id="app${at}" class="systemd" type="app@${at}"/>
</group>`;

/** Configuration with a number of resources, volumes, mounts or settings, in each format that has a parser of its own. */
export const CONFIG_TEXTS: Readonly<Record<string, (count: number) => string>> = {
  DRBD: (count) =>
    repeat(
      count,
      (at) => `resource r${at} {
  device minor ${at};
  disk /dev/vg0/r${at};
  on a { address 10.0.0.1:${7000 + at}; }
  on b { address 10.0.0.2:${7000 + at}; }
}`,
    ),
  CIB: (count) =>
    `<cib><configuration><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources>
${repeat(count, cibGroup)}</resources><constraints>
${repeat(count, (at) => `<rsc_location id="l${at}" rsc="g${at}" node="a" score="100"/>`)}</constraints></configuration></cib>`,
  crmsh: (count) =>
    `node a\nnode b\n${repeat(count, (at) => `primitive p${at} Dummy params state=/run/${at} op monitor interval=10s\norder o${at} Mandatory: p${at >> 1} p${at}`)}`,
  pcs: (count) =>
    `Pacemaker Nodes:\n a b\nResources:\n${repeat(count, (at) => ` Resource: p${at} (class=ocf provider=heartbeat type=Dummy)\n  Attributes: state=/run/${at}`)}`,
  'commands with colors and prose': (count) =>
    `$ pcs cluster setup c a b\n${repeat(count, (at) => `\u001b[1mroot@a\u001b[0m:~# pcs resource create p${at} Dummy\nThen I ran "pcs resource update p${at} state=/run/${at}" again.\n$ gluster volume create v${at} a:/bricks/${at}/data\n$ systemctl restart p${at}`)}`,
  Corosync: (count) =>
    `nodelist {\nnode {\nring0_addr: a\n}\n}\nlogging {\n${repeat(count, (at) => `logger_subsys {\n  subsys: SUBSYSTEM${at}\n  debug: off\n}`)}\n}`,
  'drbd-reactor': (count) =>
    repeat(
      count,
      (at) => `[[promoter]]\n[promoter.resources.r${at}]\nstart = ["app@${at}.service"]\npreferred-nodes = ["a", "b"]`,
    ),
  GlusterFS: (count) =>
    repeat(
      count,
      (at) =>
        `Volume Name: v${at}\nType: Replicate\nNumber of Bricks: 1 x 2 = 2\nBrick1: a:/bricks/${at}/data\nBrick2: b:/bricks/${at}/data`,
    ),
  fstab: (count) => repeat(count, (at) => `/dev/vg0/v${at} /srv/${at} xfs noatime 0 0`),
  exports: (count) => repeat(count, (at) => `/export/${at} a(rw,sync) b(rw,sync)`),
  'multipath.conf': (count) =>
    `multipaths {\n${repeat(count, (at) => `multipath {\nwwid 36001405${String(at).padStart(25, '0')}\nalias lun${at}\n}`)}\n}`,
  'multipath -ll': (count) =>
    repeat(
      count,
      (at) =>
        `lun${at} (36001405${String(at).padStart(25, '0')}) dm-${at} LIO-ORG,disk\nsize=1T\n|- 3:0:0:${at} sdb 8:16 active ready running`,
    ),
  lsblk: (count) =>
    `{"blockdevices": [${repeat(count, (at) => `{"name": "nvme${at}n1", "maj:min": "259:${at}", "type": "disk", "size": "1T", "mountpoint": null},`).slice(0, -1)}]}`,
};
