import type { Report } from '../../formats/config/source.ts';
import { PACEMAKER_CONFIGURATION, type Format } from './formats.ts';
import type { ConfigDocument } from './readConfig.ts';

const PACEMAKER_COMMAND = 'Add the output of cibadmin --query, pcs config or crm configure show.';
const DRBD_STATUS = {
  needs: ['drbd', 'reactor', ...PACEMAKER_CONFIGURATION],
  message: 'The status of DRBD does not include its configuration. Add the output of drbdadm dump.',
} as const;

/** The formats that only add to one of some others. */
const SUPPLEMENTS: Partial<Record<Format, { readonly needs: readonly Format[]; readonly message: string }>> = {
  'drbd-status': DRBD_STATUS,
  'proc-drbd': DRBD_STATUS,
  'sbd-dump': {
    needs: [...PACEMAKER_CONFIGURATION, 'corosync'],
    message: `The header of an SBD disk does not describe its cluster. ${PACEMAKER_COMMAND}`,
  },
};

/** The documents that can be imported. For each of the others, the report names the command that prints what is missing. */
export function selectDocuments(documents: readonly ConfigDocument[], report: Report): readonly ConfigDocument[] {
  const given = new Set(documents.map(({ format }) => format));
  return documents.filter(({ format, at }) => {
    const supplement = SUPPLEMENTS[format];
    if (!supplement || supplement.needs.some((one) => given.has(one))) return true;
    report(at, supplement.message);
    return false;
  });
}
