/** The defaults of drbd-utils 9.22 (`drbdsetup xml-help`, drbd.conf(5)), as `normalValue` writes them. */
const DEFAULTS: ReadonlyMap<string, string> = new Map(
  `after-sb-0pri=disconnect after-sb-1pri=disconnect after-sb-2pri=disconnect al-extents=1237 al-updates=yes allow-remote-read=yes
  allow-two-primaries=no always-asbp=no auto-promote=yes auto-promote-timeout=20 bitmap=yes c-delay-target=10 c-fill-target=50K
  c-max-rate=100M c-min-rate=250K c-plan-ahead=20 congestion-extents=1237 congestion-fill=0 connect-int=10 csums-after-crash-only=no
  disable-write-same=no discard-zeroes-if-aligned=yes disk-barrier=no disk-drain=yes disk-flushes=yes disk-timeout=0 fencing=dont-care
  ko-count=7 max-buffers=2048 max-epoch-size=2048 max-io-depth=8000 md-flushes=yes on-congestion=block on-io-error=detach
  on-no-data-accessible=io-error on-no-quorum=suspend-io on-suspended-primary-outdated=disconnect peer-ack-delay=100 peer-ack-window=2M
  ping-int=10 ping-timeout=5 protocol=C quorum=off quorum-minimum-redundancy=off rcvbuf-size=0 read-balancing=prefer-local
  resync-after=-1 resync-rate=250K rr-conflict=disconnect rs-discard-granularity=0 size=0 sndbuf-size=0 socket-check-timeout=0
  tcp-cork=yes timeout=60 twopc-retry-timeout=1 twopc-timeout=300 unplug-watermark=128 use-rle=yes`
    .split(/\s+/)
    .map((entry) => entry.split('=') as [string, string]),
);

const UNITS: Readonly<Record<string, number>> = { G: 2 ** 30, M: 2 ** 20, K: 2 ** 10, S: 512, '': 1 };

/** For an option that counts bytes, the unit of a number without a suffix. */
function unitOf(name: string): string | undefined {
  if (/^(?:resync|c-max|c-min)-rate$/.test(name)) return 'K';
  if (/^(?:size|c-fill-target|congestion-fill|peer-ack-window)$/.test(name)) return 'S';
  return /^(?:(?:snd|rcv)buf-size|rs-discard-granularity)$/.test(name) ? '' : undefined;
}

/** The value of an option in one spelling, so that 10240k equals 10M. Without a value, its default, or `none`. */
export function normalValue(name: string, value?: string): string {
  if (value === undefined || value === '') return DEFAULTS.get(name) ?? (value === undefined ? 'none' : '');
  if (name === 'protocol') return value.toUpperCase();
  if (name === 'shared-secret') return 'a secret';
  const unit = unitOf(name);
  const [, digits, suffix = unit ?? ''] = /^(\d{1,15})([KMGS])?$/.exec(value.toUpperCase()) ?? [];
  if (digits === undefined) return value;
  const amount = Number(digits) * (UNITS[suffix] ?? 1);
  const largest = ['G', 'M', 'K'].find((one) => unit !== undefined && amount > 0 && amount % (UNITS[one] ?? 1) === 0);
  return `${amount / (UNITS[largest ?? ''] ?? 1)}${largest ?? ''}`;
}
