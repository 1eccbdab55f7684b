import { groupBy } from '#core/model/groupBy.ts';
import type { Scope } from '#formats/drbd/effectiveSettings.ts';
import type { DrbdOption } from '#formats/drbd/options.ts';
import type { DrbdResource } from '#formats/drbd/parseDrbd.ts';
import { ConfigError, formatSourceLocation, leaveOut, quoted, type Setting } from '#formats/config/source.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { HostDocument } from '#import/config/documents.ts';
import type { Copy } from '#import/config/reportConflicts.ts';

/** A resource with the options that it inherits, and the document that defines it. */
export interface Definition extends DrbdResource {
  readonly document: HostDocument<'drbd'>;
  readonly common: readonly DrbdOption[];
}

/**
 * Each resource's definitions from all hosts, with each host's `common` section applied.
 * @throws ConfigError for a file that includes itself or defines a resource twice.
 */
export function definitionsOf(context: ImportContext): readonly (readonly [Definition, ...Definition[]])[] {
  const documents = context.documents('drbd');
  const byMachine = groupBy(documents, ({ machine }) => machine);
  const commonOf = (list: readonly HostDocument<'drbd'>[]): readonly DrbdOption[] => {
    const options = list.flatMap(({ content }) => content.common);
    return [...new Map(options.map((option) => [`${option.section} ${option.name}`, option])).values()].slice(
      0,
      MAX_COMMON,
    );
  };
  const templateNames = new Set(
    documents.flatMap(({ content }) =>
      content.resources.flatMap(({ template }) => (template ? baseName(template.value) : [])),
    ),
  );
  const isTemplate = ({ path, content }: HostDocument<'drbd'>): boolean =>
    templateNames.has(baseName(path)) && content.resources.length === 0;
  const templates = groupBy(documents.filter(isTemplate), ({ path }) => baseName(path));
  const usualOf = (list: readonly HostDocument<'drbd'>[]): readonly DrbdOption[] =>
    commonOf(list.filter((one) => !isTemplate(one)));
  const templateOf = (template: Setting, machine: string): readonly DrbdOption[] => {
    const files = templates.get(baseName(template.value));
    if (!files) leaveOut(context.draft.report, template, notGiven(template.value));
    return files ? commonOf([files.find((one) => one.machine === machine) ?? files[0]]) : [];
  };
  // People often copy global_common.conf from one host only.
  const fallback = [...byMachine.values()].map(usualOf).find((options) => options.length > 0) ?? [];
  const definitions = [...byMachine.values()].flatMap((list) => {
    checkIncludes(list, context);
    const own = usualOf(list);
    const usual = own.length > 0 ? own : fallback;
    return list.flatMap((document) =>
      document.content.resources.map((resource) => {
        const common = resource.template ? templateOf(resource.template, document.machine) : usual;
        return {
          ...resource,
          document,
          common,
          hosts: resource.hosts.map((host, index) =>
            resource.isRunning && index === 0 ? { ...host, name: document.host } : host,
          ),
          // The running configuration from drbdsetup already includes the common section.
          options: resource.isRunning ? resource.options : [...common, ...resource.options],
        };
      }),
    );
  });
  if (definitions.every(({ template }) => template) && fallback[0])
    leaveOut(
      context.draft.report,
      { at: fallback[0].at, common: documents.flatMap((one) => (isTemplate(one) ? [] : one.content.common)) },
      'No resource uses this common section.',
    );
  // The output of drbdsetup may lack the name of its host.
  const hasRunning = definitions.some(({ isRunning }) => isRunning);
  // Separate clusters may use the same resource name.
  const copies = new Map<string, [Definition, ...Definition[]]>();
  for (const definition of definitions) {
    const addresses = definition.hosts.flatMap(({ address }) => (address && hasRunning ? address.ip : []));
    const keys = [...definition.hosts.map(hostKey), ...addresses, ...(definition.hosts.length === 0 ? [''] : [])].map(
      (key) => `${definition.name} ${key}`,
    );
    const known = keys.map((key) => copies.get(key)).find(Boolean);
    const twin = known?.at(-1);
    if (twin?.document === definition.document) {
      throw new ConfigError(
        definition.at,
        `The resource ${quoted(definition.name)} is already defined in ${formatSourceLocation(twin.at)}.`,
      );
    }
    known?.push(definition);
    const list = known ?? [definition];
    for (const key of keys) copies.set(key, list);
  }
  return [...new Set(copies.values())].map((list) => withoutRunning(list, context));
}

/** Prefers configuration files to drbdsetup output. Without a file, the outputs of several hosts are merged. */
function withoutRunning(
  copies: readonly [Definition, ...Definition[]],
  { draft }: ImportContext,
): readonly [Definition, ...Definition[]] {
  const [file, ...files] = copies.filter(({ isRunning }) => !isRunning);
  if (file) {
    for (const { at, hosts, options, volumeOptions, connections } of copies.filter(({ isRunning }) => isRunning))
      leaveOut(
        draft.report,
        { at, hosts, options, volumeOptions, connections },
        `The running configuration of ${quoted(file.name)} was not imported, because ${formatSourceLocation(file.at)} defines it.`,
      );
    return [file, ...files];
  }
  const keyOf = (host: DrbdResource['hosts'][number]): string => host.nodeId?.value ?? hostKey(host);
  const all = groupBy(
    copies.flatMap(({ hosts }) => hosts),
    keyOf,
  );
  const hosts = copies[0].hosts.map((host) => {
    const views = all.get(keyOf(host)) ?? [host];
    const own = host.isRemote ? (views.find(({ isRemote }) => !isRemote) ?? host) : host;
    return { ...own, address: host.address, name: host.name ?? views.find(({ name }) => name !== undefined)?.name };
  });
  return [{ ...copies[0], hosts }];
}

/** The maximum number of options in a `common` section: a safety limit, above the number of options that DRBD has. */
const MAX_COMMON = 200;

function hostKey({ name, lowerResource, address }: DrbdResource['hosts'][number]): string {
  return name ?? lowerResource ?? address?.ip ?? '';
}

function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function notGiven(path: string): string {
  return `${quoted(path)} is not among the given files and was not read.`;
}

/** Checks includes by matching their file names against the input files, all of which are read anyway. No other file is opened. */
function checkIncludes(documents: readonly HostDocument<'drbd'>[], { draft }: ImportContext): void {
  const names = new Set(documents.map(({ path }) => baseName(path)));
  const endings = new Set([...names].map((name) => name.slice(name.lastIndexOf('.'))));
  for (const { path, content } of documents) {
    for (const { value, at } of content.includes) {
      const name = baseName(value);
      if (value === baseName(path) || value === path) throw new ConfigError(at, 'The file includes itself.');
      const isGiven = /[*?[]/.test(name)
        ? name.endsWith('*') || endings.has(name.slice(name.lastIndexOf('.')))
        : names.has(name);
      if (!isGiven) leaveOut(draft.report, { at }, notGiven(value));
    }
  }
}

/** The settings of a resource that must be identical on every host, for comparison. */
export function settingsToCompare(
  { at, hosts, connections }: Definition,
  options: readonly DrbdOption[],
  scopes: readonly Scope[],
): Copy {
  const usual = new Map(options.map(({ name, value }) => [name, value]));
  const fact = (name: string, value: string | number | undefined, line = at): Setting[] =>
    value === undefined ? [] : [{ name, value: String(value), at: line }];
  const facts = hosts.flatMap((host) => [
    ...fact(`the host ${hostKey(host)}`, 'defined', host.at),
    ...fact(`the node-id of ${hostKey(host)}`, host.nodeId?.value, host.nodeId?.at),
    ...fact(
      `the address of ${hostKey(host)}`,
      host.address && `${host.address.ip}:${host.address.port}`,
      host.address?.at,
    ),
    ...host.volumes.flatMap(({ number, device, disk, metaDisk }) => [
      ...fact(
        `the minor of volume ${number} on ${hostKey(host)}`,
        device?.minor ?? device?.path?.replace('/dev/drbd', ''),
        device?.at,
      ),
      ...fact(`the disk of volume ${number} on ${hostKey(host)}`, disk?.value, disk?.at),
      ...fact(`the meta-disk of volume ${number} on ${hostKey(host)}`, metaDisk?.value, metaDisk?.at),
    ]),
  ]);
  const endpoints = connections.flatMap(({ paths }) => paths.flat());
  return {
    at,
    facts: [
      ...options,
      ...scopes.flatMap((scope) =>
        [...scope.options.values()].flatMap(({ name, value, at: line }) => {
          const place = `${scope.hosts.map(hostKey).join(' and ')}${scope.volume === undefined ? '' : `, volume ${scope.volume}`}`;
          return value === usual.get(name) ? [] : fact(`${name} of ${place}`, value, line);
        }),
      ),
      ...facts,
      ...endpoints.flatMap(({ address, at: line }) =>
        address ? fact(`the endpoint ${address.ip}:${address.port}`, 'defined', line) : [],
      ),
    ],
  };
}
