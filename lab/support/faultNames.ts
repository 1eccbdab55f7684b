/** The faults that a run can inject. docs/reference/lab.md describes them. */
export const FAULT_NAMES = [
  'stop',
  'kill',
  'active',
  'storage',
  'standby',
  'isolation',
  'drill',
  'full-drill',
  'split-brain',
  'link',
  'site',
  'blackout',
  'survivor',
  'filesystem',
  'brick',
  'unstartable',
] as const;

export type FaultName = (typeof FAULT_NAMES)[number];

export const DEFAULT_FAULTS: readonly FaultName[] = ['stop', 'kill', 'storage', 'drill'];
