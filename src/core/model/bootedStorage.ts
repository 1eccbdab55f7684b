// Generated from docs/reference/lab.md by `npm run docs`.
import type { TargetOs } from './design.ts';

/** The storage types that the lab has deployed and failed over. */
export const BOOTED_STORAGE: Readonly<Partial<Record<TargetOs, readonly string[]>>> = {
  "debian-13": [
    "DRBD 8.4 dual-primary",
    "DRBD 8.4 single-primary",
    "GlusterFS replicate volume",
    "NFS 4 filer",
    "iSCSI SAN"
  ]
};
