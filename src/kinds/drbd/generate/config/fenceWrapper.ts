import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { Resource } from '../../model/elements.ts';
import fencePeer from './fencePeer.sh?raw';
import localPeers from './localPeers.sh?raw';

export const FENCE_WRAPPER = 'etc/drbd.d/fence-peer.sh';

export function stockFenceHandler({ generation }: Resource): string {
  return `/usr/lib/drbd/crm-fence-peer${generation === '9' ? '.9' : ''}.sh`;
}

/** The wrapper script for the fence-peer handler, used on a target OS with `hasSlowFenceHandler`. */
export function fenceWrapper(resource: Resource): readonly ConfigLine[] {
  return linesOf(`#!/bin/bash\n${fencePeer}exec ${stockFenceHandler(resource)} "$@"`);
}

export const LOCAL_PEERS = 'etc/drbd.d/local-peers.sh';

/** The script through which a resource with remote copies calls its fence handlers. */
export function localPeersScript(): readonly ConfigLine[] {
  return linesOf(`#!/bin/bash\n${localPeers.trimEnd()}`);
}
