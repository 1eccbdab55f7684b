import type { TargetOs } from '#core/model/design.ts';
import { optionsByName, type Option } from '#core/model/optionList.ts';
import { slugOf } from '#core/model/slug.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { LoopbackDefault, PresetContext, PresetSettings, PresetValue } from './servicePreset.ts';
import { presetOf, type Role } from './servicePresets.ts';
import { TARGET_SYSTEMS } from '../system/targetSystems.ts';

/** The service fields that determine what software runs. An optional field overrides the preset. */
export interface ServiceProgram extends PresetSettings {
  readonly role: Role;
  readonly instanceName?: string | undefined;
  readonly unit?: string | undefined;
  readonly agent?: string | undefined;
  readonly parameters?: readonly Option[] | undefined;
  readonly packages?: readonly string[] | undefined;
  readonly directories?: readonly string[] | undefined;
  readonly user?: string | undefined;
  readonly ports?: readonly string[] | undefined;
  readonly identifiers?: Readonly<Record<string, string>>;
}

/** The key under which a renamed service stores its former name, from which defaults such as a guest's domain and an IQN are derived. */
export const NAME_KEY = 'name';

/** A service's effective settings: its preset for the target OS, with the service's own overrides applied. */
export interface Workload {
  /** Identifies the service in the runbook: its unit name, or a word derived from the service name. */
  readonly label: string;
  /** The instance name. Empty for software without instances. */
  readonly instance: string;
  /** The unit that starts the service at boot. It is disabled if the cluster runs the service, even through an OCF agent. */
  readonly unit: string | undefined;
  /** The systemd unit that runs the service's process. */
  readonly daemon: string | undefined;
  readonly companions: readonly string[];
  /** The OCF agent that runs the service instead of the unit: "ocf:heartbeat:pgsql". */
  readonly agent: string | undefined;
  readonly parameters: Readonly<Record<string, string>>;
  readonly packages: readonly string[];
  readonly directories: readonly string[];
  readonly configuredDirectories: string | undefined;
  readonly initialize: { readonly marker: string; readonly run: string } | undefined;
  readonly user: string;
  /** Ports and ranges, TCP unless they end with "/udp". */
  readonly ports: readonly string[];
  readonly loopbackDefault: LoopbackDefault | undefined;
}

export function workloadOf(program: ServiceProgram, targetOs: TargetOs): Workload {
  const formerName = program.identifiers?.[NAME_KEY];
  const service = formerName === undefined ? program : { ...program, name: formerName };
  const preset = presetOf(service);
  const system = TARGET_SYSTEMS[targetOs];
  const initial = preset.instance?.initial(system, service.name ?? preset.name) ?? '';
  const context: PresetContext = { system, service, instance: initial && (service.instanceName ?? initial) };
  const resolve = <T>(value: PresetValue<T>): T =>
    typeof value === 'function' ? (value as (context: PresetContext) => T)(context) : value;
  const packaged = resolve(preset.unit);
  const packagedDaemon = resolve(preset.daemon) ?? packaged;
  // Naming the preset's own unit or daemon is not an override. Any other unit has its own configuration.
  const isPackaged = service.unit === undefined || [packaged, packagedDaemon].includes(service.unit);
  const unit = isPackaged ? packaged : service.unit;
  const agent = service.agent ?? (service.unit === undefined ? preset.agent : undefined);
  const isOwnAgent = agent !== undefined && agent === preset.agent && isPackaged;
  const word = context.instance || slugOf(service.name ?? preset.name);
  const hasPackagedData = isPackaged && service.directories === undefined;
  return {
    label: (isOwnAgent ? undefined : unit) ?? (isOwnAgent && !preset.instance ? word : `${service.role}-${word}`),
    instance: context.instance,
    unit,
    daemon: isPackaged ? packagedDaemon : unit,
    companions: (isPackaged && resolve(preset.companions)) || [],
    agent,
    parameters:
      agent === undefined
        ? {}
        : { ...(agent === preset.agent ? resolve(preset.parameters) : {}), ...optionsByName(service.parameters) },
    packages: service.packages ?? resolve(preset.packages),
    directories: [...new Set(service.directories ?? resolve(preset.directories))],
    configuredDirectories: hasPackagedData ? resolve(preset.configuredDirectories) : undefined,
    initialize: hasPackagedData ? resolve(preset.initialize) : undefined,
    user: service.user ?? resolve(preset.user),
    ports: service.ports ?? preset.ports,
    loopbackDefault: isPackaged ? resolve(preset.loopbackDefault) : undefined,
  };
}

/** The OCF agent or systemd unit that the cluster manager starts for a workload. */
export function resourceAgentOf({ agent, daemon, label }: Workload): ManagedResource['agent'] {
  if (agent === undefined) return { standard: 'systemd', type: daemon ?? label };
  const [, provider = '', type = ''] = agent.split(':');
  return { standard: 'ocf', provider, type };
}

/** True if the service has no data directory and needs none. */
export function isStateless(service: { readonly role: Role; readonly dataPath: string }): boolean {
  return service.dataPath === '' && presetOf(service).data === 'optional';
}
