import { hasFaults } from '#formats/drbd/parseDrbdStatus.ts';
import { isNo } from '#formats/pacemaker/cib.ts';
import type { PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import { bansOf } from '#formats/pacemaker/statusFaults.ts';
import { leaveOut, settingOf, type Report } from '#formats/config/source.ts';
import type { Format, ConfigDocument } from './formats.ts';
import { PACEMAKER_CONFIGURATION } from './pacemakerFormats.ts';

const PACEMAKER_COMMAND = 'Add the output of cibadmin --query, pcs config or crm configure show.';
const CLUSTER_STATUS = {
  needs: PACEMAKER_CONFIGURATION,
  message: `The status of a cluster does not include its parameters and constraints. ${PACEMAKER_COMMAND}`,
};
const DRBD_STATUS = {
  needs: ['drbd', 'reactor', ...PACEMAKER_CONFIGURATION],
  message: 'The status of DRBD does not include its configuration. Add the output of drbdadm dump.',
} as const;

/** The formats that do not describe a system alone, each with the formats that it supplements. */
const SUPPLEMENTS: Partial<Record<Format, { readonly needs: readonly Format[]; readonly message: string }>> = {
  'drbd-status': DRBD_STATUS,
  'proc-drbd': DRBD_STATUS,
  'crm-mon': CLUSTER_STATUS,
  'crm-mon-xml': CLUSTER_STATUS,
  'sbd-dump': {
    needs: [...PACEMAKER_CONFIGURATION, 'corosync'],
    message: `The header of an SBD disk does not describe its cluster. ${PACEMAKER_COMMAND}`,
  },
};

/**
 * The documents that can be imported. For a status without its configuration, the report names the command that prints the missing data, and the
 * status is kept only if it shows a fault.
 */
export function selectDocuments(documents: readonly ConfigDocument[], report: Report): readonly ConfigDocument[] {
  const given = new Set(documents.map(({ format }) => format));
  const usable = documents.filter((document) => {
    const supplement = SUPPLEMENTS[document.format];
    if (!supplement || supplement.needs.some((one) => given.has(one))) return true;
    const isKept = showsFaults(document);
    report(document.at, supplement.message, undefined, isKept ? undefined : document);
    return isKept;
  });
  return withMatchedStatus(withLatestStatus(usable, report));
}

function showsFaults(document: ConfigDocument): boolean {
  if (document.format === 'drbd-status' || document.format === 'proc-drbd') return document.content.some(hasFaults);
  const status = isClusterStatus(document) ? document.content.status : undefined;
  return (
    status !== undefined &&
    [status.offline, ...Object.values<readonly unknown[]>({ ...status.faults })].some(({ length }) => length > 0)
  );
}

function isClusterStatus(document: ConfigDocument): document is ConfigDocument<'crm-mon' | 'crm-mon-xml'> {
  return document.format === 'crm-mon' || document.format === 'crm-mon-xml';
}

function contentsOf(
  documents: readonly ConfigDocument[],
  formats: readonly (typeof PACEMAKER_CONFIGURATION)[number][],
): readonly PacemakerConfig[] {
  const isWanted = (document: ConfigDocument): document is ConfigDocument<(typeof formats)[number]> =>
    formats.some((format) => format === document.format);
  return documents.filter(isWanted).map(({ content }) => content);
}

/**
 * Keeps the latest status, since a paste may show a cluster before and after an event. Of the other ones, and of an excerpt without nodes, only
 * the faults are used.
 */
function withLatestStatus(documents: readonly ConfigDocument[], report: Report): readonly ConfigDocument[] {
  const statuses = documents.filter(isClusterStatus).filter(({ content }) => content.status);
  const complete = statuses.filter(({ content }) => content.nodes.length > 0);
  const keyOf = ({ content, at }: (typeof statuses)[number]): string =>
    `${content.nodes.map(({ name }) => name).sort((a, b) => (a < b ? -1 : 1))[0]} ${at.file}`;
  const latest = new Set<ConfigDocument>(
    new Map((complete.length > 0 ? complete : statuses).map((one) => [keyOf(one), one])).values(),
  );
  const latestOfHost = new Map(complete.map((one) => [`${keyOf(one)} ${one.host}`, one]));
  return documents.flatMap((document): ConfigDocument | never[] => {
    if (!isClusterStatus(document) || !document.content.status || latest.has(document)) return document;
    const { content, at, host } = document;
    if (!content.status || !showsFaults(document)) {
      leaveOut(report, document, 'This status was not imported, because a later or more complete one is given.');
      return [];
    }
    report(at, 'Only the faults in this status were imported, because a later or more complete one is given.');
    const isSuperseded = (latestOfHost.get(`${keyOf(document)} ${host}`) ?? document) !== document;
    return {
      ...document,
      content: { ...content, status: { ...content.status, use: isSuperseded ? 'past-faults' : 'faults' } },
    };
  });
}

/** Completes a status from the configuration: a status lacks node attributes and fail counts, and its text form names a cloned group instead of its members. */
function withMatchedStatus(documents: readonly ConfigDocument[]): readonly ConfigDocument[] {
  const configs = contentsOf(documents, PACEMAKER_CONFIGURATION);
  const groups = new Map(
    configs.flatMap(({ resources }) =>
      resources.flatMap((one) => (one.form === 'group' ? [[one.id, one.memberIds]] : [])),
    ),
  );
  const isStartFatal = !configs.some(({ properties }) => isNo(settingOf(properties, 'start-failure-is-fatal')?.value));
  const listed = new Map(configs.flatMap(({ nodes }) => nodes.map((node) => [node.name, node])));
  return documents.map((document) => {
    if (!isClusterStatus(document)) return document;
    const { nodes, status } = document.content;
    const running = (status?.running ?? []).flatMap((one) =>
      (groups.get(one.id)?.slice(0, MAX_CLONED) ?? [one.id]).map((id) => ({ ...one, id })),
    );
    // A failure may have expired, so a resource is not banned from a node on which it runs.
    const active = new Set(running.map(({ id, node }) => `fail-count-${id} ${node}`));
    const bans = bansOf(
      status?.faults.actions ?? [],
      nodes.map(({ name }) => name),
      { isStartFatal },
    ).filter(({ name, node }) => !active.has(`${name} ${node}`));
    const content = {
      ...document.content,
      nodes: nodes.map((node) => listed.get(node.name) ?? node),
      status: status && {
        ...status,
        running,
        attributes: [...status.attributes, ...bans],
      },
    };
    return { ...document, content };
  });
}

/** The most members of a cloned group that get a status. It is more than such a group has in practice. */
const MAX_CLONED = 32;
