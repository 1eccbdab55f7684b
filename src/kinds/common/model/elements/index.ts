export { Disk } from './disk.ts';
export { Filesystem } from './filesystem.ts';
export { Mount } from './mount.ts';
export { Address, Network, Subnet } from './network.ts';
export { FailureDomain, Site } from './places.ts';
export { Server } from './server.ts';
export { Service } from './service.ts';
export { Arrow, Box, BOX_ICONS, Frame, type BoxIcon } from './sketch.ts';
export { Tier } from './tier.ts';

export { Standby } from './standby.ts';
