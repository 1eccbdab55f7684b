// A simulation starts from what is known. What a status shows is read from the message of its finding, not from its effect.
import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { engine } from '../../src/engine/engine.ts';
import { findCaveats } from '../../src/engine/findCaveats.ts';
import { Cluster, Member } from '../../src/kinds/cluster/index.ts';
import { clusterState } from '../../src/kinds/cluster/simulation/facts.ts';
import { activeHosts, Mount, Server, Service } from '../../src/kinds/common/index.ts';
import { Replica, Resource, Volume } from '../../src/kinds/drbd/index.ts';
import { resourceFacts } from '../../src/kinds/drbd/simulation/facts.ts';
import { Brick, GlusterVolume, Peer } from '../../src/kinds/gluster/index.ts';
import { blameIn } from '../../src/kinds/gluster/simulation/blame.ts';
import { Lun } from '../../src/kinds/san/index.ts';
import { allOf, variantFor } from './designFacts.ts';
import { importOf } from './importOf.ts';
import type { Law } from './laws.ts';

/** The exceptions: what a status shows and the first state does not, by reason. */
const NOT_A_STATE: Readonly<Record<string, RegExp>> = {
  'A later status shows that the fault is gone.': /A later status does not show this/,
  'Pacemaker recovers from a failure that neither bans nor blocks the resource.':
    /^The .* action of (?!.*until the failure is cleaned up)|^\S+ has failed( on \S+)?\.$/,
  'No copy is known to be stale, and the other daemons still heal.': /self-heal daemon/,
};

/** The exceptions among the mistakes in files: those that are simulated as corrected, with a caveat. */
const UNDECIDED: Readonly<Record<string, readonly string[]>> = {
  'The files contradict each other, and none shows which one is in use.': [
    'common/copies-differ',
    'common/host-name-differs',
  ],
  'The host is not part of the design, or only displayed the file.': ['common/file-omits-own-host'],
  'Pacemaker rejects or ignores the statement, and the simulation leaves it out too.': [
    'cluster/configuration-invalid',
  ],
  'It has an effect unless the quorum after the loss of one node is the same, as with two_node.': [
    'cluster/expected-votes-wrong',
  ],
  'It has an effect on a shared disk. Elsewhere it delays a boot, which is not simulated.': [
    'cluster/mount-also-in-fstab',
  ],
};

interface Fault {
  readonly element: ElementBase;
  readonly message: string;
  /** The servers that the message names, in that order. */
  readonly hosts: readonly string[];
  readonly start: Analysis;
}

const after = ({ design }: Analysis, ids: readonly string[]): Analysis =>
  engine.simulate(
    design,
    ids.map((elementId) => ({ type: 'fail', elementId })),
  );

const replicasOf = ({ element, start }: Fault) => start.index.by(Replica, 'resourceId', element.id);

const serves = (state: Analysis, { id }: ElementBase, serverId: string): boolean =>
  state.index.by(Volume, 'resourceId', id).some((one) => state.view.offerOf(one.id, serverId).access !== 'none');

/** The servers of the first mount or service that a message names. The examples call the resource of their mount `fs`. */
function runningOn({ message, start }: Fault): readonly string[] {
  const words = message.split(/[ ,]+/);
  const named = [
    ...start.index.all(Service).filter(({ name }) => words.includes(name)),
    ...start.index.all(Mount).filter(() => words.includes('fs') || words.includes('promoted')),
  ];
  return named.flatMap((one) => activeHosts(one, start));
}

/** For each rule: the type of element that has a state to check, and whether the simulation shows the fault. */
const SHOWN: Readonly<Record<string, readonly [{ readonly type: string }, (fault: Fault) => boolean]>> = {
  'drbd/disk-not-up-to-date': [
    Resource,
    (fault) => {
      const ids = replicasOf(fault).map(({ serverId }) => serverId);
      const { replicas } = resourceFacts(fault.start.simulation, fault.element.id)!;
      const id = ids.find(
        (one) =>
          replicas[one]!.disk !== 'UpToDate' && (!/ is \w+ on \S+\./.test(fault.message) || fault.hosts[0] === one),
      );
      const others = ids.filter((one) => one !== id);
      return id !== undefined && !serves(after(fault.start, others), fault.element, id);
    },
  ],
  'drbd/peer-disconnected': [
    Resource,
    (fault) => {
      const { length } = replicasOf(fault);
      const { connected } = resourceFacts(fault.start.simulation, fault.element.id)!;
      const isCut = !connected.includes(fault.hosts.toSorted().join(' '));
      return isCut && connected.length < (length * (length - 1)) / 2;
    },
  ],
  'drbd/io-blocked': [Resource, ({ start, element, hosts }) => !hosts.some((id) => serves(start, element, id))],
  'cluster/node-offline': [
    Cluster,
    ({ start, element, hosts, message }) => {
      const { partitions, unclean, quorate } = clusterState(start.simulation, element.id)!;
      const isApart = partitions.length > 1 || !partitions.flat().includes(hosts[0]!);
      return isApart && (!message.includes('is unclean') || quorate.length === 0 || unclean.includes(hosts[0]!));
    },
  ],
  'cluster/quorum-lost': [
    Cluster,
    ({ start, element }) => {
      const { running, quorate } = clusterState(start.simulation, element.id)!;
      return (element as Cluster).noQuorumPolicy === 'ignore' || quorate.length < running.length;
    },
  ],
  'cluster/fencing-failed': [
    Cluster,
    ({ start, hosts }) =>
      !after(start, hosts).simulation.steps.some(
        ({ text, elementIds }) => text.includes(' fences ') && elementIds[0] === hosts[0],
      ),
  ],
  'cluster/resource-not-running': [
    Cluster,
    (fault) => runningOn(fault).every((id) => fault.message.includes('blocked') && fault.hosts.includes(id)),
  ],
  'cluster/action-failed': [Cluster, (fault) => !runningOn(fault).includes(fault.hosts[0]!)],
  'gluster/brick-offline': [
    Brick,
    ({ start, element }) => start.view.offerOf(element.id, (element as Brick).serverId).access === 'none',
  ],
  'gluster/peer-disconnected': [
    Server,
    ({ start, element }) =>
      start.index.by(Peer, 'serverId', element.id).every(({ id }) => start.simulation.failed.has(id)),
  ],
  'gluster/heal-incomplete': [
    Brick,
    ({ start, element }) =>
      Boolean(blameIn(start.simulation)[element.id]?.length) ||
      start.simulation.effects['risks-data'].has((element as Brick).volumeId),
  ],
  'gluster/split-brain': [
    Brick,
    ({ start, element }) =>
      start.view.offerOf((element as Brick).volumeId, (element as Brick).serverId).access === 'none' ||
      start.simulation.steps.some(({ text }) => text.includes('resolves the split brain')),
  ],
  'san/path-failed': [
    Lun,
    ({ start, element, hosts }) =>
      !/^(\d+) of \1 paths are up/.test(start.view.offerOf(element.id, hosts[0]!).why ?? ''),
  ],
};

/** A design that was drawn is imported from its own files, with a status that shows one fault. */
export const law: Law = (original) => {
  const design = original.imported ? original : withFault(original);
  if (!design) return [];
  const start = engine.simulate(design);
  const mistakes = start.index.elements.flatMap((element) =>
    (element.imported?.mistakes ?? []).map((mistake) => ({ ...mistake, element })),
  );
  const caveats = findCaveats(start).map(({ message }) => message);
  return mistakes.flatMap(({ element, ruleId, message, isStatus }) => {
    if (!isStatus) {
      const isCorrected = caveats.some((caveat) => caveat.endsWith(message));
      return isCorrected && !Object.values(UNDECIDED).flat().includes(ruleId)
        ? `${ruleId} is simulated as corrected: ${message}`
        : [];
    }
    const [{ type }, isShown] = SHOWN[ruleId]!;
    if (type !== element.type || Object.values(NOT_A_STATE).some((pattern) => pattern.test(message))) return [];
    const hosts = message.split(/[ :]|\.(?: |$)/).flatMap((word) => {
      return start.index.all(Server).find(({ hostName, name }) => word === hostName || word === name)?.id ?? [];
    });
    return isShown({ element, message, hosts, start }) ? [] : `The simulation starts without ${ruleId}: ${message}`;
  });
};

function withFault(design: Design): Design | undefined {
  const status = variantFor(design, statusesOf(design));
  return status === undefined || engine.analyze(design).findings.some(isBlocking)
    ? undefined
    : importOf(design, status);
}

/** Output of the status commands, each with one fault of the design's first resource, cluster or volume. */
function statusesOf(design: Design): readonly string[] {
  const hostOf = ({ serverId }: { readonly serverId: string }): string =>
    (design.elements[serverId] as Server).hostName;
  const [resource, cluster, volume] = [
    allOf(design, Resource)[0],
    allOf(design, Cluster).find(({ manager }) => manager !== 'drbd-reactor'),
    allOf(design, GlusterVolume).find(({ form }) => form !== 'distribute'),
  ];
  const replicas = allOf(design, Replica).filter((one) => one.resourceId === resource?.id);
  const [primary, secondary] = ['primary', 'secondary'].map((role) => replicas.find((one) => one.role === role));
  const drbd = (own: string, peer: string): string =>
    `root@${hostOf(primary!)}:~# drbdadm status\n${resource!.resourceName} role:Primary\n  disk:${own}\n  ${hostOf(secondary!)} ${peer}\n`;
  const [node, ...nodes] = allOf(design, Member)
    .filter(({ clusterId }) => clusterId === cluster?.id)
    .map(hostOf);
  const online = `Online: [ ${nodes.join(' ')} ]\n`;
  const [brick] = allOf(design, Brick).filter(({ volumeId }) => volumeId === volume?.id);
  const heal = (text: string): string => `Brick ${hostOf(brick!)}:${brick!.path}\n${text}\n`;
  return [
    ...(primary && secondary
      ? [
          ...['Inconsistent', 'Outdated', 'Diskless'].map((disk) =>
            drbd('UpToDate', `role:Secondary\n    peer-disk:${disk}`),
          ),
          drbd('UpToDate', 'connection:StandAlone'),
          drbd('UpToDate quorum:no', 'connection:Connecting'),
        ]
      : []),
    ...(nodes.length > 0
      ? [
          `${online}OFFLINE: [ ${node} ]\n`,
          `Node ${node}: UNCLEAN (offline)\n${online}`,
          `Current DC: ${nodes[0]} - partition WITHOUT quorum\n${online}OFFLINE: [ ${node} ]\n`,
          `${online}Failed Fencing Actions:\n  * reboot of ${node} failed: delegate=${nodes[0]}\n`,
        ]
      : []),
    ...(brick
      ? [
          heal('Status: Transport endpoint is not connected\nNumber of entries: -'),
          heal('Status: Connected\nNumber of entries: 3'),
          heal('Status: Connected\nNumber of entries in split-brain: 1'),
          `Number of Peers: 1\n\nHostname: ${hostOf(brick)}\nUuid: 00000000-0000-4000-8000-000000000001\nState: Peer in Cluster (Disconnected)\n`,
        ]
      : []),
  ];
}
