import { generator as cluster } from './cluster/generate/index.ts';
import { generator as common } from './common/generate/index.ts';
import { generator as drbd } from './drbd/generate/index.ts';
import { generator as gluster } from './gluster/generate/index.ts';
import { generator as nas } from './nas/generate/index.ts';
import { generator as san } from './san/generate/index.ts';

/** What every kind writes, in the order of the kinds. */
export const generators = [common, cluster, drbd, san, nas, gluster];
