/** A cluster's field values before any file is imported. The last three values are Pacemaker's defaults. */
export const BLANK_CLUSTER = {
  clusterName: '',
  ringNetworkIds: [],
  fencing: 'on',
  noQuorumPolicy: 'stop',
  stickiness: 0,
} as const;
