import { optionsByName } from '#core/model/optionList.ts';
import type { NetworkShare } from '#core/storage/offer.ts';
import type { GlusterVolume } from './elements.ts';

/** Seconds until TCP gives up on a silent peer, at most (tcp(7), tcp_retries2). */
export const TCP_TIMEOUT = 1_800;

const OPTION = 'server.tcp-user-timeout';
const DEFAULT_SECONDS = '42';

/** A brick releases the locks of a client when its connection times out. network.ping-timeout applies only in the other direction. */
export function lockLease({ extraOptions }: GlusterVolume): NonNullable<NetworkShare['lease']> {
  const text = optionsByName(extraOptions)[OPTION] ?? DEFAULT_SECONDS;
  const seconds = Number(/^(\d{1,5})(?:s|sec)?$/.exec(text)?.[1]);
  return seconds > 0
    ? { seconds, setting: `GlusterFS ${OPTION}` }
    : { seconds: TCP_TIMEOUT, setting: 'the TCP timeout' };
}
