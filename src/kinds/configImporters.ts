import { configImporter as cluster } from './cluster/import/config/index.ts';
import { configImporter as common } from './common/import/config/index.ts';
import { configImporter as drbd } from './drbd/import/config/index.ts';
import { configImporter as gluster } from './gluster/import/config/index.ts';
import { configImporter as nas } from './nas/import/config/index.ts';
import { configImporter as san } from './san/import/config/index.ts';

export { createContext } from './common/import/config/index.ts';

/** The kinds that import configuration files. Within a phase, each can build on the storage of those before it. */
export const configImporters = [common, cluster, san, drbd, gluster, nas];
