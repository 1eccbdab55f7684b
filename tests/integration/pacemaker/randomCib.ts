import { INFINITY, printScore } from '../../../src/formats/pacemaker/cib.ts';

function seeded(seed: number) {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  const random = (): number => {
    state = (Math.imul(state ^ (state >>> 15), 0x85ebca6b) + 0x6d2b79f5) | 0;
    return (state >>> 8) / 2 ** 24;
  };
  return { random, pick: <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)]! };
}

/** Mounts other than a local filesystem on a block device. A design models only NFS, GlusterFS and the shared disk. */
const OTHER_MOUNTS = [
  { device: '//files.example.org/share', fstype: 'cifs' },
  { device: '192.0.2.31:6789,192.0.2.32:6789:/share', fstype: 'ceph' },
  { device: '192.0.2.33@tcp:/share', fstype: 'lustre' },
  { device: 'tmpfs', fstype: 'tmpfs' },
  { device: '/srv/share', fstype: 'none', options: 'bind' },
  { device: '/dev/disk/by-label/share', fstype: 'btrfs' },
  { device: 'filer:/share', fstype: 'nfs' },
  { device: 'pool:/share', fstype: 'glusterfs' },
];

/**
 * A seeded CIB with groups on DRBD, shared disks or network filesystems, separate resources and clones, and a random choice of the constraints and
 * settings that decide placement.
 */
export function randomCib(seed: number): string {
  const { random, pick } = seeded(seed);
  // A second sequence varies the cluster without changing the nodes and the groups of a seed.
  const vary = seeded(~seed - 1_000);
  const sometimes = (chance: number): boolean => vary.random() < chance;
  const otherMount = (name: string) => {
    const mount = vary.pick(OTHER_MOUNTS);
    return { ...mount, device: mount.device.replace(/share$/, `share-${name}`), directory: `/srv/${name}` };
  };
  const maybe = (chance: number, text: () => string): string => (random() < chance ? text() : '');
  let ids = 0;
  const id = (): string => `id="i${(ids += 1)}"`;
  const set = (tag: string, values: Record<string, string | number | false>): string => {
    const pairs = Object.entries(values).filter(([, value]) => value !== false);
    return pairs.length === 0
      ? ''
      : `<${tag} ${id()}>${pairs.map(([name, value]) => `<nvpair ${id()} name="${name}" value="${value}"/>`).join('')}</${tag}>`;
  };
  const primitive = (name: string, agent: string, parameters = {}, more = ''): string => {
    const [provider, type] = agent.split(':');
    return `<primitive id="${name}" class="ocf" provider="${provider}" type="${type}">${set('instance_attributes', parameters)}${more}</primitive>\n`;
  };
  const nodes = ['ash', 'elm', 'oak', 'yew'].slice(0, pick([2, 3, 3, 4]));
  const [isOptIn, hasCapacity] = [random() < 0.15, random() < 0.15];
  const isTight = sometimes(hasCapacity ? 0.5 : 0.1);
  const tightNeeds = (chance: number): string =>
    isTight && sometimes(chance)
      ? set('utilization', { cpu: vary.pick([1, 2, 3]), memory: sometimes(0.4) && vary.pick([1, 4]) })
      : '';
  const resources = [
    `<primitive id="fence" class="stonith" type="fence_virsh">${set('instance_attributes', { ip: '192.0.2.1', pcmk_host_list: nodes.join(' ') })}</primitive>\n`,
  ];
  const constraints: string[] = [];
  const location = (resource: string, node: string, score: number, name = id()): void =>
    void constraints.push(`<rsc_location ${name} rsc="${resource}" node="${node}" score="${printScore(score)}"/>`);
  const rule = (resource: string, attributes: string, test: string, name = id()): void =>
    void constraints.push(
      `<rsc_location ${name} rsc="${resource}"><rule ${id()} ${attributes}><expression ${id()} ${test}/></rule></rsc_location>`,
    );
  const tops = ['fence'];
  const groups: string[] = [];
  const clones: string[] = [];
  for (let at = 0, count = pick([1, 2, 2, 3]); at < count; at += 1) {
    const [group, clone, isOnDrbd] = [`g${at}`, `ms${at}`, random() < 0.6];
    const device = isOnDrbd ? `/dev/drbd${at}` : `/dev/disk/by-label/data${at}`;
    const needs = hasCapacity ? set('utilization', { cpu: pick([1, 2, 3]) }) : tightNeeds(1);
    const mount =
      !isOnDrbd && sometimes(0.08) ? otherMount(`${at}`) : { device, directory: `/srv/${at}`, fstype: 'xfs' };
    const address = sometimes(0.3)
      ? primitive(`ip${at}`, 'heartbeat:IPaddr2', { ip: `192.0.2.${100 + at}`, cidr_netmask: 24 })
      : '';
    const meta = set('meta_attributes', {
      'target-role': random() < 0.05 && 'Stopped',
      priority: isTight ? sometimes(0.3) && vary.pick([1, 5]) : hasCapacity && 10 - at,
      'resource-stickiness': sometimes(0.1) && vary.pick([0, 50, 'INFINITY']),
    });
    resources.push(
      `<group id="${group}">${meta}\n${primitive(`fs${at}`, 'heartbeat:Filesystem', mount, tightNeeds(0.2))}${address}${primitive(`app${at}`, 'heartbeat:Dummy', {}, needs)}</group>\n`,
    );
    if (isOnDrbd) {
      const promotable = set('meta_attributes', { promotable: 'true', notify: 'true' });
      resources.push(
        `<clone id="${clone}">${promotable}\n${primitive(`drbd${at}`, 'linbit:drbd', { drbd_resource: `r${at}` })}</clone>\n`,
      );
      constraints.push(
        `<rsc_colocation ${id()} rsc="${group}" with-rsc="${clone}" with-rsc-role="Promoted" score="INFINITY"/>`,
        `<rsc_order ${id()} first="${clone}" first-action="promote" then="${group}" then-action="start"/>`,
      );
      if (random() < 0.15)
        rule(
          clone,
          'role="Promoted" score="-INFINITY"',
          `attribute="#uname" operation="ne" value="${pick(nodes)}"`,
          `id="drbd-fence-by-handler-r${at}-${clone}"`,
        );
      if (random() < 0.2)
        rule(
          clone,
          `role="Promoted" score="${pick([40, 700])}"`,
          `attribute="#uname" operation="eq" value="${pick(nodes)}"`,
        );
      tops.push(clone);
    }
    for (const node of nodes) if (random() < 0.6) location(group, node, 10 + Math.floor(random() * 400));
    if (random() < 0.15) location(group, pick(nodes), INFINITY, `id="cli-prefer-${group}"`);
    if (random() < 0.15) location(group, pick(nodes), -INFINITY, `id="cli-ban-${group}"`);
    if (random() < 0.25)
      rule(
        group,
        `score="${pick(['-INFINITY', '250', '-30'])}"`,
        `attribute="rack" operation="${pick(['eq', 'ne', 'gt'])}" value="1"`,
      );
    if (groups.length > 0 && random() < 0.5)
      constraints.push(
        `<rsc_colocation ${id()} rsc="${group}" with-rsc="${pick(groups)}" score="${pick(['-INFINITY', '-500', '300', 'INFINITY'])}"/>`,
      );
    if (clones.length > 0 && !isOnDrbd && random() < 0.4)
      constraints.push(
        `<rsc_colocation ${id()} rsc="${group}" with-rsc="${pick(clones)}" with-rsc-role="${pick(['Promoted', 'Unpromoted'])}" score="${pick(['INFINITY', '-INFINITY'])}"/>`,
      );
    if (groups.length > 0 && random() < 0.2)
      constraints.push(`<rsc_order ${id()} first="${pick(groups)}" then="${group}"/>`);
    if (isOnDrbd) clones.push(clone);
    groups.push(group);
    tops.push(group);
  }
  for (const top of isOptIn ? tops : [])
    for (const node of nodes) if (top === 'fence' || random() < 0.8) location(top, node, 0);
  for (let at = 0, count = vary.pick(isTight ? [1, 2, 3] : [0, 0, 1, 2]); at < count; at += 1) {
    const [name, isClone, other] = [`x${at}`, sometimes(0.3), vary.pick(groups)];
    const [agent, parameters] = sometimes(0.04) ? ['heartbeat:Filesystem', otherMount(name)] : ['heartbeat:Dummy', {}];
    const own = primitive(name, agent, parameters, tightNeeds(isClone ? 0.3 : 0.9));
    const top = isClone ? `${name}-clone` : name;
    resources.push(
      isClone ? `<clone id="${top}">${set('meta_attributes', { interleave: 'true' })}\n${own}</clone>\n` : own,
    );
    for (const node of nodes)
      if (sometimes(isOptIn ? 0.8 : 0.3))
        location(top, node, isClone && !isOptIn ? -INFINITY : Math.floor(vary.random() * 400));
    const [dependent, primary] = isClone || sometimes(0.3) ? [other, top] : [top, other];
    if (sometimes(0.5))
      constraints.push(
        `<rsc_colocation ${id()} rsc="${dependent}" with-rsc="${primary}" score="${vary.pick(['INFINITY', 'INFINITY', '-INFINITY', '200'])}"/>`,
      );
    if (sometimes(0.3)) constraints.push(`<rsc_order ${id()} first="${primary}" then="${dependent}"/>`);
  }
  const capacity = (cpu: number): string => set('utilization', { cpu, memory: isTight && vary.pick([4, 8]) });
  const nodeXml = nodes.map(
    (name, at) =>
      `<node id="${at + 1}" uname="${name}">${set('instance_attributes', { rack: pick([1, 2]), standby: random() < 0.1 && 'on', maintenance: random() < 0.03 && 'true' })}${maybe(Number(hasCapacity), () => capacity(pick([2, 3, 5]))) || (isTight ? capacity(vary.pick([2, 3, 4])) : '')}</node>`,
  );
  const properties = {
    'stonith-enabled': 'true',
    'symmetric-cluster': isOptIn && 'false',
    'placement-strategy': hasCapacity
      ? pick(['utilization', 'balanced'])
      : isTight && vary.pick(['utilization', 'balanced', 'minimal']),
  };
  return `<cib validate-with="pacemaker-3.7" crm_feature_set="3.11.0" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config>${set('cluster_property_set', properties)}</crm_config>
<nodes>\n${nodeXml.join('\n')}\n</nodes>
<resources>\n${resources.join('')}</resources>
<constraints>\n${constraints.join('\n')}\n</constraints>
<rsc_defaults>${set('meta_attributes', { 'resource-stickiness': pick([0, 1, 100, 1000]) })}</rsc_defaults>
</configuration><status/></cib>\n`;
}
