/** The runbook scripts, in order. Each must complete on all its hosts before the next starts. */
export const PHASES = {
  preflight: { file: '00-preflight.sh', title: 'Preflight checks' },
  secrets: { file: '05-secrets.sh', title: 'Create secrets' },
  packages: { file: '10-packages.sh', title: 'Install packages' },
  files: { file: '15-files.sh', title: 'Install configuration files' },
  network: { file: '20-network-firewall.sh', title: 'Open and restrict ports' },
  storage: { file: '30-storage.sh', title: 'Prepare storage on each host' },
  'shared-storage': { file: '35-shared-storage.sh', title: 'Initialize shared storage' },
  cluster: { file: '40-cluster.sh', title: 'Start the cluster' },
  fencing: { file: '50-fencing-test.sh', title: 'Test fencing' },
  resources: { file: '60-resources.sh', title: 'Start cluster resources' },
  clients: {
    file: '70-clients.sh',
    title: 'Mount network storage, migrate data and start services',
  },
  verify: { file: '80-verify.sh', title: 'Verify the deployment' },
} as const;

/** The script of the first failover drill. It is not part of the deployment, so no script and no playbook depends on it. */
export const DRILL_SCRIPT = '90-failover-drill.sh';

/** Scripts that make no changes and report all problems in one run. */
export const READ_ONLY_PHASES: ReadonlySet<Phase> = new Set<Phase>(['preflight', 'verify']);

/** Scripts that power off servers. They are run manually, one host at a time, and never by the playbook. */
export const SUPERVISED_PHASES: ReadonlySet<Phase> = new Set<Phase>(['fencing']);

/**
 * Scripts that can copy data for hours while later hosts wait for the result. The playbook runs them on one host at a
 * time.
 */
export const SERIAL_PHASES: ReadonlySet<Phase> = new Set<Phase>(['clients']);

/** The script that a step belongs to. */
export type Phase = keyof typeof PHASES;

export const PHASE_NAMES = Object.keys(PHASES) as Phase[];
