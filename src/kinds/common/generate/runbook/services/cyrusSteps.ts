import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { systemFamily } from '../../../model/system/targetSystems.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

const CONF = '/etc/cyrus.conf';

/** Shell commands that query the package manager. */
interface PackageQueries {
  /** Lists the files of the package that has imapd. */
  readonly files: string;
  /** Succeeds while the configuration is exactly as the package installed it. */
  readonly isUnchanged: string;
}

const DPKG: PackageQueries = {
  files: 'dpkg-query -L cyrus-imapd',
  isUnchanged: `dpkg-query -W -f '\${Conffiles}\\n' cyrus-common | grep -F " ${CONF} $(md5sum <${CONF} | cut -d ' ' -f 1)" >/dev/null`,
};

const RPM: PackageQueries = {
  files: 'rpm -ql cyrus-imapd',
  isUnchanged: `! { rpm -V cyrus-imapd || true; } | grep -F ' ${CONF}' >/dev/null`,
};

/**
 * Cyrus exits if cyrus.conf names a service whose program is missing. Debian's default file enables POP3, NNTP and HTTP, which
 * are separate packages that the design does not use. Those lines are commented out in the default file only: in a file that
 * an administrator has edited, a missing package may be the real fault.
 */
export function cyrusSteps(index: DesignIndex): readonly RunbookStep[] {
  const services = configuredServices(index).filter(({ role }) => role === 'imap');
  if (services.length === 0) return [];
  const scope = {
    hostIds: [...new Set(services.flatMap(candidateServersOf))],
    elementIds: services.map(({ id }) => id),
  };
  const queries = systemFamily(index.design.targetOs) === 'debian' ? DPKG : RPM;
  return [
    {
      ...scope,
      phase: 'files',
      stage: 'cyrus-services',
      title: 'Disable the Cyrus services that are not installed',
      done: `[ -z "$(missing_cyrus_programs ${queries.files})" ]`,
      run: `${queries.isUnchanged} ||\n  need_cyrus_programs ${queries.files}\ndisable_missing_cyrus_programs ${queries.files}`,
    },
    {
      ...scope,
      phase: 'verify',
      stage: 'cyrus-services',
      title: 'Check that every enabled Cyrus service is installed',
      run: `need_cyrus_programs ${queries.files}`,
    },
  ];
}
