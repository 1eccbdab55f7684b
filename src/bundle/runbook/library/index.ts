import apparmor from './apparmor.sh?raw';
import binds from './binds.sh?raw';
import common from './common.sh?raw';
import data from './data.sh?raw';
import files from './files.sh?raw';
import firewall from './firewall.sh?raw';
import health from './health.sh?raw';
import packages from './packages.sh?raw';
import portFilter from './portFilter.sh?raw';
import secrets from './secrets.sh?raw';
import selinuxContent from './selinuxContent.sh?raw';
import steps from './steps.sh?raw';

/** Where hosts store secrets. common.sh has the same default. */
export const SECRETS_FOLDER = '/etc/quorate/secrets';

/** Where hosts record completed scripts, in one folder per design. common.sh has the same default. */
export const STATE_FOLDER = '/var/lib/quorate';

/** The part of `runbook/lib.sh` that every design has. Scripts run as root on their host, from a copy of the whole bundle. */
export const RUNBOOK_LIBRARY = [
  common,
  steps,
  health,
  secrets,
  packages,
  files,
  firewall,
  portFilter,
  data,
  binds,
  selinuxContent,
  apparmor,
].join('\n');
