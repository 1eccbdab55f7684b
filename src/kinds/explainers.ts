// Generated from registry.json by `npm run kinds`.
import type { KindExplainer } from './contract/kindExplainer.ts';
import { explainer as common } from './common/explain/index.ts';
import { explainer as cluster } from './cluster/explain/index.ts';
import { explainer as drbd } from './drbd/explain/index.ts';
import { explainer as san } from './san/explain/index.ts';
import { explainer as nas } from './nas/explain/index.ts';
import { explainer as gluster } from './gluster/explain/index.ts';

// prettier-ignore
export const explainers: readonly KindExplainer[] = [common, cluster, drbd, san, nas, gluster];
