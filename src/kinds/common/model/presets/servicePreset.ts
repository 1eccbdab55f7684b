import type { ManagedOperation } from '#core/resources/managedResource.ts';
import type { SystemFamily, TargetSystem } from '../system/targetSystems.ts';

/** What the values of a preset may depend on. */
export interface PresetContext {
  readonly system: TargetSystem;
  /** The instance name; empty for software that has none. */
  readonly instance: string;
  readonly service: PresetSettings;
}

/** The fields of a service that only some presets read. */
export interface PresetSettings {
  readonly name?: string;
  readonly iqn?: string | undefined;
  readonly allowedInitiators?: readonly string[] | undefined;
  readonly blocksPort?: boolean | undefined;
}

/** A value that is the same everywhere, or that depends on the target system or the instance. */
export type PresetValue<T> = T | ((context: PresetContext) => T);

/** A preset value that depends on the OS family. */
export function perOsFamily<T>(debian: T, redHat: T, suse: T = redHat): (context: PresetContext) => T {
  const values: Readonly<Record<SystemFamily, T>> = { debian, 'red-hat': redHat, suse };
  return ({ system }) => values[system.family];
}

/** Shell commands that detect and remove a package's default of listening only on the loopback address. */
export interface LoopbackDefault {
  readonly isLocal: string;
  /** Shell code, or a file to install. */
  readonly change: string | { readonly path: string; readonly text: string };
}

/** The defaults for one piece of software, as its packages install it. */
export interface ServicePreset {
  /** The name of a new service. */
  readonly name: string;
  readonly software: string;
  /** Matches the names and paths that are typical of this software. */
  readonly pattern?: RegExp;
  /** The palette's description. */
  readonly hint: string;
  readonly icon: string;
  /** The diagram layer, without the prefix `service-`. */
  readonly layer: 'ldap' | 'imap' | 'smtp' | 'web' | 'database' | 'other';
  /** The default data directory of a new service: a name inside its mount, or an absolute path if it has no mount. */
  readonly dataPath: { readonly inMount: string; readonly local: string };
  /**
   * How the software uses its data. A `database`, `mailbox` or `queue` has one owner at a time. `static` files can be installed on every server.
   * With `optional`, the data directory may be left empty.
   */
  readonly data: 'database' | 'mailbox' | 'queue' | 'files' | 'static' | 'optional';
  /** True if services of this type are unrelated to each other, so that each has its own resource id and is placed separately. */
  readonly isIndividual?: true;
  /** True for a daemon of Kolab. The administrator installs it, and one action adds them all, so the palette omits it. */
  readonly isKolabDaemon?: true;
  /** True if the service can be connected to a block device, which it then uses as a raw volume. */
  readonly usesRawVolumes?: true;
  readonly instance?: {
    readonly initial: (system: TargetSystem, serviceName: string) => string;
    readonly grammar: string;
    readonly isValid: (text: string) => boolean;
  };
  readonly packages: PresetValue<readonly string[]>;
  /** The systemd unit that starts the service at boot. */
  readonly unit?: PresetValue<string>;
  /** The unit that runs the process, if `unit` only starts other units. */
  readonly daemon?: PresetValue<string | undefined>;
  /** Other units that would start the service or use its data on a standby server. */
  readonly companions?: PresetValue<readonly string[]>;
  /** The OCF agent that runs the service instead of a systemd unit. */
  readonly agent?: string;
  readonly parameters?: PresetValue<Readonly<Record<string, string>>>;
  /** The operations of the agent besides start, stop and monitor. */
  readonly operations?: readonly ManagedOperation[];
  /** The parameter with a file that the administrator must provide, and what that file is. */
  readonly requiredFile?: { readonly parameter: string; readonly what: string };
  /** The directories that the runbook moves to the data directory. */
  readonly directories?: PresetValue<readonly string[]>;
  /** Shell that prints the data directories set in the host's configuration, one per line. They replace `directories`. */
  readonly configuredDirectories?: PresetValue<string | undefined>;
  /** Shell that creates initial data in the first of `directories` if the package does not, and a marker file that shows it has run. */
  readonly initialize?: PresetValue<{ readonly marker: string; readonly run: string } | undefined>;
  /**
   * The names of the data files that the software must lock in order to start, as patterns of find(1). They are at most two levels
   * below one of its directories. `unknown` assumes that it locks any file.
   */
  readonly lockedFiles: readonly string[] | 'unknown';
  /** The subdirectories of the first data directory that hold accepted but undelivered mail. */
  readonly unsent?: readonly string[];
  readonly user: PresetValue<string>;
  /** The software creates each account's files as that account's user, never as root. */
  readonly writesAsLoginUser?: true;
  /** A further group that some of the data belongs to. */
  readonly group?: string;
  /**
   * How SELinux access is granted on storage without labels: by a type per directory prefix, by the `httpd` booleans, or not at all, because one
   * directory needs `several` types.
   */
  readonly selinux?: Readonly<Record<string, string>> | 'httpd' | 'several';
  /** The SELinux type for files directly in the data directory, and the booleans to use instead on unlabeled storage. */
  readonly selinuxContent?: { readonly type: string; readonly nfs: string; readonly fusefs: string };
  /** The SELinux booleans that the service always needs, regardless of its storage. */
  readonly selinuxBooleans?: readonly string[];
  /** The AppArmor variable that lists the software's data directories in its profiles. */
  readonly apparmorVariable?: string;
  /** TCP ports. */
  readonly ports: readonly string[];
  /**
   * Who may connect; default: everyone. `services`: other services. `clients`: also the client networks of its virtual IP addresses. `subnets`: all
   * networks of those addresses, and the services that require it.
   */
  readonly access?: 'services' | 'clients' | 'subnets';
  /** The configuration setting for the software's listen addresses. */
  readonly listenSetting?: string;
  readonly loopbackDefault?: PresetValue<LoopbackDefault | undefined>;
  /** What the administrator must configure, as a Markdown sentence. */
  readonly manualSetup?: string;
}
