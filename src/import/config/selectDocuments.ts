import type { PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import type { Report } from '#formats/config/source.ts';
import { PACEMAKER_CONFIGURATION, type Format } from './formats.ts';
import type { ConfigDocument } from './parsers.ts';

const PACEMAKER_COMMAND = 'Add the output of cibadmin --query, pcs config or crm configure show.';
const CLUSTER_STATUS = {
  needs: PACEMAKER_CONFIGURATION,
  message: `The status of a cluster does not include its parameters and constraints. ${PACEMAKER_COMMAND}`,
};
const DRBD_STATUS = {
  needs: ['drbd', 'reactor', ...PACEMAKER_CONFIGURATION],
  message: 'The status of DRBD does not include its configuration. Add the output of drbdadm dump.',
} as const;

/** The formats that cannot be imported alone, each with the formats that it supplements. */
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

/** The documents that can be imported. For each other document, the report names the command that prints the missing data. */
export function selectDocuments(documents: readonly ConfigDocument[], report: Report): readonly ConfigDocument[] {
  const given = new Set(documents.map(({ format }) => format));
  const usable = documents.filter(({ format, at }) => {
    const supplement = SUPPLEMENTS[format];
    if (!supplement || supplement.needs.some((one) => given.has(one))) return true;
    report(at, supplement.message);
    return false;
  });
  return withMatchedStatus(withLatestStatus(usable, report));
}

function contentsOf(
  documents: readonly ConfigDocument[],
  formats: readonly (typeof PACEMAKER_CONFIGURATION)[number][],
): readonly PacemakerConfig[] {
  const isWanted = (document: ConfigDocument): document is ConfigDocument<(typeof formats)[number]> =>
    formats.some((format) => format === document.format);
  return documents.filter(isWanted).map(({ content }) => content);
}

/** Keeps the latest status, since a paste may show a cluster before and after an event. A status without nodes is used only if there is no other. */
function withLatestStatus(documents: readonly ConfigDocument[], report: Report): readonly ConfigDocument[] {
  const statuses = documents.filter((one) => one.format === 'crm-mon' || one.format === 'crm-mon-xml');
  const complete = statuses.filter(({ content }) => content.nodes.length > 0);
  const latest = new Map(
    (complete.length > 0 ? complete : statuses).map((one) => {
      const [node] = one.content.nodes.map(({ name }) => name).sort((a, b) => (a < b ? -1 : 1));
      return [`${node} ${one.at.file}`, one];
    }),
  );
  const outdated = new Set<ConfigDocument>(statuses);
  for (const one of latest.values()) outdated.delete(one);
  for (const { at } of outdated)
    report(at, 'This status was not imported, because a later or more complete one is given.');
  return documents.filter((one) => !outdated.has(one));
}

/** Completes a status from the configuration: a status lacks node attributes, and its text form names a cloned group instead of its members. */
function withMatchedStatus(documents: readonly ConfigDocument[]): readonly ConfigDocument[] {
  const configs = contentsOf(documents, PACEMAKER_CONFIGURATION);
  const groups = new Map(
    configs.flatMap(({ resources }) =>
      resources.flatMap((one) => (one.form === 'group' ? [[one.id, one.memberIds]] : [])),
    ),
  );
  const listed = new Map(configs.flatMap(({ nodes }) => nodes.map((node) => [node.name, node])));
  return documents.map((document) => {
    if (document.format !== 'crm-mon' && document.format !== 'crm-mon-xml') return document;
    const { nodes, status } = document.content;
    const running = (status?.running ?? []).flatMap((one) =>
      (groups.get(one.id)?.slice(0, MAX_CLONED) ?? [one.id]).map((id) => ({ ...one, id })),
    );
    const content = {
      ...document.content,
      nodes: nodes.map((node) => listed.get(node.name) ?? node),
      status: status && { ...status, running },
    };
    return { ...document, content };
  });
}

/** The most members of a cloned group that get a status. It is more than such a group has in practice. */
const MAX_CLONED = 32;
