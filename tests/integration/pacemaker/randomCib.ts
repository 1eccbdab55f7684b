import { INFINITY, printScore } from '../../../src/formats/pacemaker/cib.ts';

/** A seeded CIB with groups on DRBD or shared disks, and a random choice of the constraints and settings that decide placement. */
export function randomCib(seed: number): string {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  const random = (): number => {
    state = (Math.imul(state ^ (state >>> 15), 0x85ebca6b) + 0x6d2b79f5) | 0;
    return (state >>> 8) / 2 ** 24;
  };
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)]!;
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
    const needs = hasCapacity ? set('utilization', { cpu: pick([1, 2, 3]) }) : '';
    const meta = set('meta_attributes', {
      'target-role': random() < 0.05 && 'Stopped',
      priority: hasCapacity && 10 - at,
    });
    resources.push(
      `<group id="${group}">${meta}\n${primitive(`fs${at}`, 'heartbeat:Filesystem', { device, directory: `/srv/${at}`, fstype: 'xfs' })}${primitive(`app${at}`, 'heartbeat:Dummy', {}, needs)}</group>\n`,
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
  const nodeXml = nodes.map(
    (name, at) =>
      `<node id="${at + 1}" uname="${name}">${set('instance_attributes', { rack: pick([1, 2]), standby: random() < 0.1 && 'on', maintenance: random() < 0.03 && 'true' })}${maybe(Number(hasCapacity), () => set('utilization', { cpu: pick([2, 3, 5]) }))}</node>`,
  );
  const properties = {
    'stonith-enabled': 'true',
    'symmetric-cluster': isOptIn && 'false',
    'placement-strategy': hasCapacity && pick(['utilization', 'balanced']),
  };
  return `<cib validate-with="pacemaker-3.7" crm_feature_set="3.11.0" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config>${set('cluster_property_set', properties)}</crm_config>
<nodes>\n${nodeXml.join('\n')}\n</nodes>
<resources>\n${resources.join('')}</resources>
<constraints>\n${constraints.join('\n')}\n</constraints>
<rsc_defaults>${set('meta_attributes', { 'resource-stickiness': pick([0, 1, 100, 1000]) })}</rsc_defaults>
</configuration><status/></cib>\n`;
}
