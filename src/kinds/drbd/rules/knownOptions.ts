import type { Resource } from '../model/elements.ts';

type Section = NonNullable<Resource['extraOptions']>[number]['section'];

/** The options of drbd-utils 9.22 (drbdsetup xml-help, drbd.conf(5)), for both DRBD versions or for one. */
const OPTIONS: Readonly<Record<Section, Readonly<Record<'both' | Resource['generation'], string>>>> = {
  net: {
    both: `after-sb-0pri after-sb-1pri after-sb-2pri allow-two-primaries always-asbp congestion-extents
      congestion-fill connect-int cram-hmac-alg csums-after-crash-only csums-alg data-integrity-alg ko-count
      max-buffers max-epoch-size on-congestion ping-int ping-timeout protocol rcvbuf-size rr-conflict
      shared-secret sndbuf-size socket-check-timeout tcp-cork timeout use-rle verify-alg`,
    '8.4': 'unplug-watermark',
    '9': 'allow-remote-read fencing transport',
  },
  disk: {
    both: `al-extents al-updates c-delay-target c-fill-target c-max-rate c-min-rate c-plan-ahead disable-write-same
      discard-zeroes-if-aligned disk-barrier disk-drain disk-flushes disk-timeout md-flushes on-io-error
      read-balancing resync-after resync-rate rs-discard-granularity size`,
    '8.4': 'fencing',
    '9': 'bitmap',
  },
  options: {
    both: 'cpu-mask on-no-data-accessible',
    '8.4': '',
    '9': `auto-promote auto-promote-timeout max-io-depth on-no-quorum on-suspended-primary-outdated peer-ack-delay
      peer-ack-window quorum quorum-minimum-redundancy twopc-retry-timeout twopc-timeout`,
  },
  handlers: {
    both: `after-resync-target before-resync-source before-resync-target fence-peer initial-split-brain
      local-io-error out-of-sync pri-lost pri-lost-after-sb pri-on-incon-degr split-brain unfence-peer`,
    '8.4': '',
    '9': 'disconnected quorum-lost',
  },
  startup: {
    both: 'degr-wfc-timeout outdated-wfc-timeout stacked-timeouts wait-after-sb wfc-timeout',
    '8.4': 'become-primary-on',
    '9': '',
  },
};

export function knownOptions(section: Section, generation: Resource['generation']): readonly string[] {
  return `${OPTIONS[section].both} ${OPTIONS[section][generation]}`.split(/\s+/).filter(Boolean);
}
