/** The classes of hardware that have their own failure and repair times. */
export const COMPONENT_CLASSES = [
  'server',
  'osDisk',
  'disk',
  'raid',
  'link',
  'network',
  'switch',
  'powerFeed',
  'hypervisor',
  'enclosure',
  'rack',
  'room',
  'site',
  'siteLink',
  'array',
  'controller',
  'path',
  'fenceDevice',
  'box',
] as const;
export type ComponentClass = (typeof COMPONENT_CLASSES)[number];

export const RECOVERY_KEYS = [
  'coveragePercent',
  'manualRecoveryHours',
  'fencingSeconds',
  'stopSeconds',
  'promoteSeconds',
  'fenceHandlerSeconds',
  'mountSeconds',
  'startSeconds',
  'nfsStartSeconds',
  'clientSeconds',
  'resyncPercent',
] as const;
export type RecoveryKey = (typeof RECOVERY_KEYS)[number];

export type AssumptionKey = `${ComponentClass}${'Mtbf' | 'Mttr'}Hours` | RecoveryKey;

export const ASSUMPTION_KEYS: readonly AssumptionKey[] = [
  ...COMPONENT_CLASSES.flatMap((name) => [`${name}MtbfHours`, `${name}MttrHours`] as const),
  ...RECOVERY_KEYS,
];

/** The inputs of the resilience estimates that the configuration does not determine. */
export type Assumptions = Readonly<Record<AssumptionKey, number>>;

/** The largest valid value of an assumption. The smallest is 0. */
export function maximumOf(key: AssumptionKey): number {
  return key.endsWith('Percent') ? 100 : 1e9;
}
