import { textOf, type ConfigFile } from '#bundle/files/configFragment.ts';
import { manualStep, type ChangeStep, type ExpectedConfig } from '#bundle/plan/changeStep.ts';
import { reachedTest } from '#bundle/plan/expectedName.ts';
import { installCommands } from '#bundle/plan/installFiles.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { isOptionName } from '#core/model/optionList.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { quoteShell } from '#formats/shell.ts';
import { Address } from '#kinds/common/index.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { Volume } from '../../model/elements.ts';
import { FENCE_WRAPPER } from '../config/fenceWrapper.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { resourceFile } from '../config/resourceFile.ts';
import { serversOf } from '../runbook/resourceHosts.ts';

/** The mistakes of imported files that writing the generated fence handlers corrects. */
export const HANDLER_MISTAKES = /^drbd\/(?:un)?fence-handler-missing$/;

/** Options that the peers must agree on when they connect, or that decide who may write. Changing them needs a sequence of its own. */
const NOT_COVERED = /^net (?:allow-two-primaries|cram-hmac-alg|shared-secret|transport|tls)$/;

const FENCE_HANDLER = /^handlers (?:fence-peer|unfence-peer|after-resync-target)$/;

/** What the common section of a bundle sets. An imported one may have another value. */
const COMMON_DEFAULTS: Readonly<Record<string, string>> = { 'disk on-io-error': 'on-io-error detach;' };

interface Definition {
  /** The statements of the option sections, by section and name. */
  readonly options: ReadonlyMap<string, string>;
  /** The hosts, volumes and connections. */
  readonly layout: readonly string[];
}

function definitionOf(plan: ResourcePlan): Definition {
  const options = new Map<string, string>();
  const layout: string[] = [];
  let section: string | undefined;
  for (const { text } of resourceFile(plan, [])) {
    const [, head] = /^ {2}(net|disk|options|handlers|startup) \{$/.exec(text) ?? [];
    if (head !== undefined || (section !== undefined && text === '  }')) section = head;
    else if (section === undefined) layout.push(text);
    else options.set(`${section} ${/[\w-]+/.exec(text)?.[0]}`, text.trim().replace(/; # [^;"]*$/, ';'));
  }
  return { options, layout };
}

/** True if the hosts, volumes and connections are the same. */
export function hasSameLayout(before: ResourcePlan, after: ResourcePlan): boolean {
  return isSameValue(definitionOf(before).layout, definitionOf(after).layout);
}

/** The steps for a resource whose options change. Undefined if anything else in its definition changes. */
export function optionSteps(
  before: ResourcePlan,
  after: ResourcePlan,
  context: ChangeContext,
): readonly ChangeStep[] | undefined {
  const [old, now] = [definitionOf(before), definitionOf(after)];
  const isCorrected = context.changes.some(
    ({ id, fields }) => id === after.resource.id && fields.some((one) => HANDLER_MISTAKES.test(one)),
  );
  const keys = [...new Set([...old.options.keys(), ...now.options.keys()])].filter(
    (key) => old.options.get(key) !== now.options.get(key) || (isCorrected && FENCE_HANDLER.test(key)),
  );
  // The fence handlers require Pacemaker, and suspend I/O without it.
  const lacksCluster =
    after.isManual && after.resource.fencing !== 'dont-care' && keys.some((key) => key.endsWith(' fencing'));
  // A section inside the resource would override the new value.
  const isNested = keys.some((key) => before.resource.imported?.nested?.includes(nameOf(key)));
  if (lacksCluster || isNested || !isSameValue(old.layout, now.layout) || keys.some((key) => NOT_COVERED.test(key)))
    return undefined;
  if (keys.length === 0) return [];
  const { name, resource, replicas } = after;
  const isInherited = (key: string): boolean => before.resource.imported?.inherited?.includes(nameOf(key)) === true;
  const statementOf = (key: string): string | undefined => {
    // An algorithm can be inherited from the common section, so it is cleared instead of removed.
    if (key.endsWith('-alg')) return now.options.get(key) ?? `${nameOf(key)} "";`;
    return now.options.get(key) ?? (isInherited(key) ? COMMON_DEFAULTS[key] : undefined);
  };
  const stuck = keys.filter((key) => statementOf(key) === undefined && isInherited(key) && !FENCE_HANDLER.test(key));
  const own = keys.filter((key) => !stuck.includes(key));
  const byHand = stuck.length > 0 ? [commonStep(stuck.map(nameOf), after)] : [];
  if (own.length === 0) return byHand;
  const edits = own.map((key) => {
    const statement = statementOf(key);
    return ['drbd_set', name, ...key.split(' '), ...(statement === undefined ? [] : [statement])]
      .map(quoteShell)
      .join(' ');
  });
  const wrapper = edits.some((edit) => edit.includes(FENCE_WRAPPER))
    ? context.after.files.get(`hosts/${replicas[0]?.host}/${FENCE_WRAPPER}`)
    : undefined;
  const handlers = isCorrected ? ` && drbdadm dump all | drbd_facts ${name} | grep '^fence-peer ' >/dev/null` : '';
  return [
    ...byHand,
    {
      phase: 'storage',
      stage: 'drbd-adjust',
      title: `Change ${own.map(nameOf).join(', ')} of the DRBD resource ${name}`,
      impact: 'none',
      explanation:
        'DRBD takes these options over while it runs. The step stops if drbdadm would disconnect or detach the resource.',
      hostIds: serversOf(replicas),
      commands: [...(wrapper ? installCommands(wrapper) : []), ...edits, `drbd_adjust ${name}`],
      check: `${reachedTest({ title: titleOf(after) })}${handlers}`,
      undo: ['restore_files', `drbd_adjust ${name}`],
      elementIds: [resource.id],
    },
  ];
}

function nameOf(key: string): string {
  return key.slice(key.indexOf(' ') + 1);
}

/** Removing an option from a resource has no effect while the common section sets it, and other resources may rely on that. */
function commonStep(options: readonly string[], { name, resource, replicas }: ResourcePlan): ChangeStep {
  const list = options.join(', ');
  return manualStep('first', {
    title: `Remove ${list} from the common section of DRBD by hand`,
    explanation: `${name} inherits ${list} from the common section, which applies to all resources of a host. Copy the setting into the resources that are to keep it, remove it from the common section and from ${name}, and run drbdadm adjust all. To have the plan do it, enter a value instead of clearing the field.`,
    hostIds: serversOf(replicas),
    provides: [facts.file('/etc/drbd.d/global_common.conf'), facts.file(`/etc/drbd.d/${name}.res`)],
    check: `drbdadm dump all | drbd_facts ${name} | { ! grep ${options.map((one) => `-e ${quoteShell(`^${one} = `)}`).join(' ')}; }`,
    elementIds: [resource.id],
  });
}

function titleOf({ name }: ResourcePlan): string {
  return `DRBD resource ${name}`;
}

/** The generated file of a resource on a host, with all its options, so that it does not depend on the host's common section. */
export function standaloneFile(plan: ResourcePlan, host: string): ConfigFile {
  return { path: `hosts/${host}/etc/drbd.d/${plan.name}.res`, executable: false, lines: resourceFile(plan, []) };
}

/** A resource's configuration on its hosts. A new resource has no `before`. */
export function expectedResource(
  before: ResourcePlan | undefined,
  after: ResourcePlan,
  context: ChangeContext,
): ExpectedConfig {
  const textIn = ({ files }: ChangeSide, plan: ResourcePlan): string =>
    textOf([
      ...(files.get(`hosts/${plan.replicas[0]?.host}/etc/drbd.d/global_common.conf`)?.lines ?? []),
      ...resourceFile(plan, []),
    ]);
  const config = {
    title: titleOf(after),
    hostIds: serversOf(after.replicas),
    read: 'drbdadm dump all',
    toFacts: `drbd_facts ${after.name}`,
    before: before ? textIn(context.before, before) : '',
    after: textIn(context.after, after),
  };
  // A new resource also inherits the options of a common section that the design does not have.
  if (!before)
    return { ...config, toFacts: `${config.toFacts} | { grep -E '^(address|disk of|minor number of) ' || true; }` };
  const { imported, fencing } = before.resource;
  if (!imported) return config;
  const { index } = context.before;
  const isLayoutKnown = hasPlainLayout(before, index);
  const lacksHandlers = (imported.mistakes ?? []).some(({ ruleId }) => HANDLER_MISTAKES.test(ruleId));
  const hasHandlersChange = after.resource.fencing !== 'dont-care';
  return {
    ...config,
    // An import keeps neither the stock handlers nor whether they were set.
    ignored: [
      '^(split-brain = [^ ]*/notify-split-brain\\.sh root$|pri-lost(-after-sb)? = [^ ]*/notify-pri-lost|local-io-error = echo o|shared-secret )',
      ...(fencing === 'dont-care' && !hasHandlersChange ? ['= crm-(un)?fence-peer$'] : []),
      ...(imported.nested ?? []).filter(isOptionName).map((name) => `^${name} = `),
      ...(isLayoutKnown ? [] : ['^(address|disk of|minor number of) ']),
    ].join('|'),
    optional: `^(on-io-error = detach|on-suspended-primary-outdated |auto-promote )${lacksHandlers ? '|fence-peer = ' : '|^unfence-peer '}`,
  };
}

/** False if the resource is stacked on another, or if the imported files do not specify one of its hosts, addresses or devices. */
function hasPlainLayout({ resource, volumes, replicas }: ResourcePlan, index: DesignIndex): boolean {
  const backings = replicas.flatMap(({ replica }) => replica.disks.map(({ backingId }) => index.get(backingId)));
  const parts = [
    resource,
    ...volumes,
    ...backings,
    ...serversOf(replicas).map((id) => index.get(id)),
    ...resource.networkIds.flatMap((id) => index.by(Address, 'networkId', id)),
  ];
  return parts.every(
    (part) =>
      !part ||
      (!(backings.includes(part) && isA(Volume, part)) &&
        !unknownFields(part, index.design).some((field) => /^(?:ip|device|port|minor|hostName)$/.test(field))),
  );
}
