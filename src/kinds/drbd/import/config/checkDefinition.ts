import type { SourceLine } from '#core/model/imported.ts';
import { formatSourceLocation, quoted, settingOf } from '#formats/config/source.ts';
import type { Resource } from '../../index.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import type { Definition } from './definitions.ts';
import { generationOf, firstDrbd8OnlyLine, firstDrbd9OnlyLine } from './generationOf.ts';
import type { Resolved } from './resolveOptions.ts';

type Recorder = (ruleId: string, at: SourceLine, message: string) => void;

/** Records the mistakes in a resource definition that a design cannot express. */
export function checkDefinition(draft: ConfigDraft, resource: Resource, resolved: Resolved): void {
  const { definition, options } = resolved;
  const record: Recorder = (ruleId, at, message) => draft.mistake(resource, ruleId, at, message);
  const { name } = definition;
  const [of8, of9] = [firstDrbd8OnlyLine(definition), firstDrbd9OnlyLine(definition)];
  if (of8 && of9) {
    record(
      'drbd/syntax-of-two-versions',
      of8,
      `${name} sets fencing in the disk section, as DRBD 8.4 requires, but ${formatSourceLocation(of9)} requires DRBD 9.`,
    );
  }
  const secret = settingOf(options, 'shared-secret');
  if (secret && !settingOf(options, 'cram-hmac-alg')) {
    record(
      'drbd/secret-without-algorithm',
      secret.at,
      `${name} has a shared secret but no cram-hmac-alg, so its peers are not authenticated.`,
    );
  }
  checkHandlers(resolved, record);
  if (!definition.isRunning) checkConnections(definition, record);
  checkVolumes(definition, record);
}

function checkHandlers({ definition, options }: Resolved, record: Recorder): void {
  const { name } = definition;
  const policy = settingOf(options, 'fencing');
  if (!policy || policy.value === 'dont-care') return;
  const handler = settingOf(options, 'fence-peer');
  if (!handler) {
    record(
      'drbd/fence-handler-missing',
      policy.at,
      `${name} has the fencing policy ${quoted(policy.value)} but no fence-peer handler.`,
    );
    return;
  }
  const [script, nine] = /crm-fence-peer(\.9)?\.sh/.exec(handler.value) ?? [];
  const generation = generationOf(definition)?.value;
  if (script === undefined) return;
  if (generation !== undefined && (generation === '9') !== (nine !== undefined)) {
    record(
      'drbd/fence-handler-missing',
      handler.at,
      `${name} requires DRBD ${generation}, but ${script} is the handler for the other version.`,
    );
  }
  if (!options.some(({ value }) => value.includes('crm-unfence-peer'))) {
    record(
      'drbd/unfence-handler-missing',
      handler.at,
      `${name} has no handler that removes the constraint of ${script}.`,
    );
  }
}

function checkConnections({ name, hosts, connections, at }: Definition, record: Recorder): void {
  const invalid = (line: SourceLine, message: string): void => record('drbd/connections-incomplete', line, message);
  const withoutId = hosts.find(({ nodeId }) => !nodeId);
  if (hosts.length > 2 && withoutId)
    invalid(withoutId.at, `${name} has more than two hosts, and this one has no node-id.`);
  if (hosts.length > 2 && connections.length === 0)
    invalid(at, `${name} has more than two hosts but no connection or connection-mesh section.`);
  // The connections of stacked and floating peers do not refer to host sections by name.
  const names = new Set(hosts.flatMap((host) => host.name ?? []));
  if (connections.length === 0 || names.size < hosts.length) return;
  const pairs = new Set<string>();
  for (const connection of connections) {
    const ends = connection.paths.flat();
    for (const end of ends) {
      if (end.host !== undefined && !names.has(end.host))
        invalid(end.at, `A connection of ${name} names ${quoted(end.host)}, which has no host section.`);
    }
    const joined = [
      ...new Set(
        ends.flatMap(({ host, address }) => host ?? hosts.find((one) => one.address?.ip === address?.ip)?.name ?? []),
      ),
    ];
    for (const pair of pairsOf(joined.filter((host) => names.has(host)))) {
      if (pairs.has(pair)) invalid(connection.at, `${name} has a second connection between ${pair}.`);
      pairs.add(pair);
    }
  }
  const missing = pairsOf([...names]).find((pair) => !pairs.has(pair));
  if (missing !== undefined) invalid(at, `${name} has no connection between ${missing}.`);
}

function pairsOf(names: readonly string[]): readonly string[] {
  return names.flatMap((a) => names.flatMap((b) => (a < b ? [`${a} and ${b}`] : [])));
}

function checkVolumes({ name, hosts }: Definition, record: Recorder): void {
  const invalid = (line: SourceLine, message: string): void => record('drbd/volume-definition-invalid', line, message);
  const numbers = new Set(hosts.flatMap(({ volumes }) => volumes.map(({ number }) => number)));
  for (const host of hosts) {
    const own = new Set(host.volumes.map(({ number }) => number));
    const missing = [...numbers].find((number) => !own.has(number));
    // A stacked section takes its volumes from the lower resource.
    if (missing !== undefined && host.lowerResource === undefined)
      invalid(host.at, `Volume ${missing} of ${name} is not defined for ${host.name ?? 'this host'}.`);
    for (const { device, number, at } of host.volumes) {
      const [, inPath] = /^\/dev\/drbd(\d+)$/.exec(device?.path ?? '') ?? [];
      if (!device) invalid(at, `Volume ${number} of ${name} has no device.`);
      else if (device.path !== undefined && !device.path.startsWith('/dev/drbd')) {
        invalid(device.at, `The device ${quoted(device.path)} of ${name} does not start with /dev/drbd.`);
      } else if (inPath !== undefined && device.minor !== undefined && Number(inPath) !== device.minor) {
        invalid(device.at, `The device /dev/drbd${inPath} of ${name} has the minor number ${device.minor}.`);
      }
    }
  }
}
