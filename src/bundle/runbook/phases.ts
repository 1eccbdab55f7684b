/** The scripts of the runbook, in the order in which they are run; each on all of its hosts before the next. */
export const PHASES = {
  preflight: { file: '00-preflight.sh', title: 'Preflight checks' },
  secrets: { file: '05-secrets.sh', title: 'Create secrets' },
  packages: { file: '10-packages.sh', title: 'Install packages' },
  files: { file: '15-files.sh', title: 'Install configuration files' },
  network: { file: '20-network-firewall.sh', title: 'Open firewall ports' },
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

/** Scripts that only look. They change nothing, and tell all that they find amiss at once. */
export const READ_ONLY_PHASES: ReadonlySet<Phase> = new Set<Phase>(['preflight', 'verify']);

/** Scripts that switch servers off: people run them on one host after the other and watch, and no playbook does. */
export const SUPERVISED_PHASES: ReadonlySet<Phase> = new Set<Phase>(['fencing']);

/** Scripts that may copy data for hours, while a host after them waits for what they tell: a playbook runs them one by one. */
export const SERIAL_PHASES: ReadonlySet<Phase> = new Set<Phase>(['clients']);

/** Where in the runbook a step belongs. */
export type Phase = keyof typeof PHASES;

/** All phases in their order. */
export const PHASE_NAMES = Object.keys(PHASES) as Phase[];
