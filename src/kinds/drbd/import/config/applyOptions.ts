import { MAX_SOURCE_TEXT } from '#core/model/imported.ts';
import type { DrbdOption } from '#formats/drbd/options.ts';
import { settingOf } from '#formats/config/source.ts';
import { Resource } from '../../index.ts';
import type { ConfigDraft, FieldName } from '#import/config/configDraft.ts';
import type { Resolved } from './resolveOptions.ts';

type Reader = (text: string) => unknown;

const text: Reader = (value) => value;
const number: Reader = (value) => (/^\d+$/.test(value) ? Number(value) : Number.NaN);

/** Parses a rate into KiB/s, which is also the unit of a number without a suffix. */
const rate: Reader = (value) => {
  const [, amount, unit = 'K'] = /^(\d+)([KMG])?$/i.exec(value) ?? [];
  return Number(amount) * 1024 ** 'KMG'.indexOf(unit.toUpperCase());
};

/** The DRBD options that map to a design field. */
const FIELDS = new Map<string, readonly [FieldName<Resource>, Reader]>([
  ['protocol', ['protocol', (value) => value.toUpperCase()]],
  ['allow-two-primaries', ['mode', (value) => (value === 'no' ? 'single-primary' : 'dual-primary')]],
  ['fencing', ['fencing', text]],
  ['quorum', ['quorum', (value) => (/^\d+$/.test(value) ? 'number' : value)]],
  ['on-no-quorum', ['onNoQuorum', text]],
  ['quorum-minimum-redundancy', ['minimumRedundancy', (value) => (value === 'off' ? undefined : number(value))]],
  ['on-no-data-accessible', ['onNoData', text]],
  ['auto-promote', ['autoPromote', text]],
  ['on-io-error', ['onIoError', text]],
  ['disk-flushes', ['diskFlushes', text]],
  ['md-flushes', ['mdFlushes', text]],
  ['disk-timeout', ['diskTimeout', number]],
  ['timeout', ['timeout', number]],
  ['ping-int', ['pingInt', number]],
  ['connect-int', ['connectInt', number]],
  ['on-congestion', ['onCongestion', text]],
  ['after-sb-0pri', ['afterSb0pri', text]],
  ['after-sb-1pri', ['afterSb1pri', text]],
  ['after-sb-2pri', ['afterSb2pri', text]],
  ['rr-conflict', ['rrConflict', text]],
  ['c-plan-ahead', ['cPlanAhead', number]],
  ['c-max-rate', ['cMaxRate', rate]],
  ['resync-rate', ['resyncRate', rate]],
]);

/** The kernel supports more algorithms than these fields offer. Other algorithms are imported as extra options. */
const ALGORITHMS: ReadonlyMap<string, FieldName<Resource>> = new Map([
  ['cram-hmac-alg', 'cramHmacAlg'],
  ['verify-alg', 'verifyAlg'],
]);

/** The handlers that every bundle generates, so the import need not keep them. */
const GENERATED =
  /^(?:\/etc\/drbd\.d\/local-peers\.sh [\d,]+ )?(?:\S+\/(?:crm-(?:un)?fence-peer(?:\.9)?\.sh|notify-split-brain\.sh root)|\/etc\/drbd\.d\/fence-peer\.sh|echo o > \/proc\/sysrq-trigger; halt -f|\S+\/notify-pri-lost[\w-]*\.sh root; \S+\/notify-emergency-reboot\.sh root; echo b > \/proc\/sysrq-trigger; reboot -f)$/;

/** DRBD's defaults, where they differ from the defaults of a design (drbd.conf(5)). */
export const DRBD_DEFAULTS = {
  mode: 'single-primary',
  protocol: 'C',
  fencing: 'dont-care',
  quorum: 'off',
  onNoQuorum: 'suspend-io',
  afterSb0pri: 'disconnect',
  afterSb1pri: 'disconnect',
  cramHmacAlg: 'none',
  verifyAlg: 'none',
} as const;

/** Sets a resource's fields from its options. Options without a field are kept as extra options. */
export function applyOptions(draft: ConfigDraft, resource: Resource, { options, nested, definition }: Resolved): void {
  const { common, at } = definition;
  const extras: DrbdOption[] = [];
  for (const option of options) {
    const { name, value, section } = option;
    const [field, read] = FIELDS.get(name) ?? [];
    const algorithm = ALGORITHMS.get(name);
    if (field) draft.take(resource, field, option, read);
    else if (algorithm) {
      const hasField = Resource.fields[algorithm]?.safeParse(value).success === true;
      draft.set(resource, algorithm, hasField ? value : undefined, option.at);
      if (!hasField) extras.push(option);
    } else if (name !== 'shared-secret' && !(section === 'handlers' && GENERATED.test(value))) extras.push(option);
  }
  if (resource.quorum === 'number') draft.take(resource, 'quorumNumber', settingOf(options, 'quorum'), number);
  if (resource.quorum !== 'off')
    draft.set(
      resource,
      'onNoData',
      resource.onNoData ?? 'io-error',
      settingOf(options, 'on-no-data-accessible')?.at ?? at,
    );
  const mayBe9 = resource.generation === '9' || draft.isUnknown(resource, 'generation');
  if (mayBe9 && resource.autoPromote === undefined) draft.set(resource, 'autoPromote', 'yes', at);
  draft.setOptions(resource, 'extraOptions', extras);
  const listed = (names: readonly string[]): string[] => [
    ...new Set(names.map((one) => one.slice(0, MAX_SOURCE_TEXT))),
  ];
  draft.annotate(resource, { inherited: listed(common.map(({ name }) => name)), nested: listed(nested) });
}
