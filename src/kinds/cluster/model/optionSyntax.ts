import type { DesignIndex } from '#core/model/designIndex.ts';
import { extraOptionProblems, fieldLookup } from '#core/model/extraOptions.ts';
import type { Option } from '#core/model/optionList.ts';
import { isCrmshWord } from '#formats/pacemaker/quoteCrmsh.ts';
import { QuorumDevice, type Cluster, type FenceDevice } from './elements.ts';
import { usesReservations } from './fenceMethod.ts';

const propertyField = fieldLookup({
  Fencing: 'stonith-enabled fencing-enabled',
  'No-quorum policy': 'no-quorum-policy',
  'Priority fencing delay': 'priority-fencing-delay',
  'Watchdog timeout': 'stonith-watchdog-timeout have-watchdog',
  'Cluster name': 'cluster-name',
});

const corosyncField = fieldLookup({
  'Cluster name': 'totem.cluster_name',
  'Token timeout': 'totem.token',
  'Consensus timeout': 'totem.consensus',
  'Wait for all': 'quorum.wait_for_all',
  'Auto tiebreaker': 'quorum.auto_tie_breaker quorum.auto_tie_breaker_node',
  'Two-node mode': 'quorum.two_node',
  'Last man standing': 'quorum.last_man_standing',
  Votes: 'quorum.expected_votes quorum.provider',
  Algorithm: 'quorum.device.net.algorithm quorum.device.votes quorum.device.model',
  'Host server': 'quorum.device.net.host',
});

const fenceField = fieldLookup({
  'Fenced servers': 'pcmk_host_list',
  'Host map': 'pcmk_host_map',
  'Fencing delay': 'pcmk_delay_base delay',
  'Random delay': 'pcmk_delay_max',
});

/** Error messages for the extra cluster properties that cannot be written to the configuration. */
export function propertyProblems({ extraProperties }: Cluster): readonly string[] {
  return extraOptionProblems(extraProperties, {
    fieldOf: ({ name }) => propertyField(name),
    problemOf: (option) =>
      option.name === 'maintenance-mode'
        ? '"maintenance-mode" is turned on and off by the runbook.'
        : pacemakerValueProblem(option),
  });
}

/** Error messages for the fence device parameters that cannot be written to the configuration. */
export function fenceParameterProblems(device: FenceDevice): readonly string[] {
  const hasDisks = usesReservations(device) || device.agent === 'fence_sbd';
  return extraOptionProblems(device.parameters, {
    fieldOf: ({ name }) => (hasDisks && name === 'devices' ? 'Shared disks' : fenceField(name)),
    problemOf: pacemakerValueProblem,
  });
}

/** pcs takes an empty value as a request to remove the option. */
function pacemakerValueProblem({ name, value }: Option): string | undefined {
  if (value === '') return `"${name}" has no value.`;
  return isCrmshWord(value) ? undefined : `The value of "${name}" contains a backslash or a non-ASCII character.`;
}

/** Corosync reads lines of up to 512 bytes. */
const MAX_COROSYNC_OPTION = 480;

/** Error messages for extra Corosync options that cannot be written: corosync.conf has no quoting, and braces delimit sections. */
export function corosyncOptionProblems(cluster: Cluster, index: DesignIndex): readonly string[] {
  const hasDevice = index.by(QuorumDevice, 'clusterId', cluster.id).length > 0;
  return extraOptionProblems(cluster.extraCorosyncOptions, {
    scopeOf: ({ section }) => section,
    fieldOf: ({ section, name }) => corosyncField(`${section}.${name}`),
    problemOf: ({ section, name, value }) => {
      if (section.startsWith('quorum.device') && !hasDevice) return `"${name}" requires a quorum device.`;
      if (value.trim() === '') return `"${name}" has no value.`;
      if (value !== value.trim()) return `The value of "${name}" starts or ends with a space.`;
      if (/[{}]|[^ -~]/.test(value)) return `The value of "${name}" contains a brace or a non-ASCII character.`;
      return name.length + value.length > MAX_COROSYNC_OPTION ? `The value of "${name}" is too long.` : undefined;
    },
  });
}
