import { DETAIL_LAYERS, SERVICE_LAYERS } from '../basic/serverPair.ts';

/** Layers that would hide what a design is about behind lines. */
export const HIDDEN_LAYERS = ['networks', 'addresses', 'fence-devices', 'failure-domains'] as const;

/** The same for designs of many paths or copies: storage and who uses it are drawn, and no service. */
export const ALL_BUT_STORAGE = [...DETAIL_LAYERS, ...SERVICE_LAYERS, 'os-disks'] as const;
