import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { TargetOs } from '#core/model/design.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import type { Service } from '../../../model/elements/index.ts';
import { presetOf } from '../../../model/presets/servicePresets.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { serviceEndpoints, type ServiceEndpoint } from '../../../simulation/serviceEndpoints.ts';
import { servicePorts } from '../servers/ports.ts';
import { isConfigured } from '../../../model/services/configuredServices.ts';

type Scope = Pick<RunbookStep, 'hostIds' | 'elementIds'>;

/** Makes services listen on the addresses that clients use in the design, and probes those addresses. */
export function listenerSteps(context: ViewContext): readonly RunbookStep[] {
  const { targetOs } = context.index.design;
  return serviceEndpoints(context)
    .filter(({ service, address }) => isConfigured(service) && isIpAddress(address.ip))
    .flatMap(({ service, address }) => {
      const hostIds = candidateServersOf(service);
      const elementIds = [service.id, address.id];
      const probedOn = 'serverId' in address ? [address.serverId] : hostIds;
      return [
        ...bindSteps(service, targetOs, { hostIds, elementIds }),
        ...probeSteps(service, address, targetOs, { hostIds: probedOn, elementIds }),
      ];
    });
}

/**
 * Steps that make a service listen beyond loopback, the default of some packages. This needs confirmation, because on a running system it may be
 * deliberate. Any other configured address is left unchanged.
 */
function bindSteps(service: Service, targetOs: TargetOs, scope: Scope): readonly RunbookStep[] {
  const { label: unit, loopbackDefault } = workloadOf(service, targetOs);
  if (!loopbackDefault) return [];
  const { isLocal, change } = loopbackDefault;
  return [
    {
      ...scope,
      phase: 'files',
      stage: 'service-addresses',
      title: `Configure ${unit} to accept connections from the network`,
      done: `! ${isLocal}`,
      destroys: {
        name: unit,
        what: `Makes ${unit} listen on all addresses from its next start, if it listens only on the loopback address. No data is erased`,
      },
      ...(typeof change === 'string' ? { run: change } : { installs: change, run: `put_file ${change.path} 644` }),
      check: `! ${isLocal}`,
    },
  ];
}

/**
 * Connects from the host that runs the service, which the firewall does not restrict. One open TCP port is enough. A service
 * with an OCF agent runs where its virtual IP address is.
 */
function probeSteps(
  service: Service,
  address: ServiceEndpoint['address'],
  targetOs: TargetOs,
  scope: Scope,
): readonly RunbookStep[] {
  const { ip } = address;
  const { label, daemon: unit = label, agent } = workloadOf(service, targetOs);
  const daemon = agent !== undefined && agent === presetOf(service).agent ? label : unit;
  const ports = servicePorts(service, targetOs).flatMap(({ protocol, first }) => (protocol === 'tcp' ? [first] : []));
  if (ports.length === 0 || (agent !== undefined && 'serverId' in address)) return [];
  const setting = presetOf(service).listenSetting ?? 'its configuration';
  return [
    {
      ...scope,
      phase: 'verify',
      stage: 'service-addresses',
      title: `Check that ${label} accepts connections on ${ip}`,
      run: shellCommand('need_listener', agent === undefined ? 'unit' : 'address', daemon, setting, ip, ...ports),
    },
  ];
}
