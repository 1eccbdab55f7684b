import type { MultipathConf } from '#formats/multipath/parseMultipath.ts';
import { leaveOut, quoted, settingOf, type Setting } from '#formats/config/source.ts';
import { SanArray } from '../../index.ts';
import type { ConfigDraft, FieldName } from '#import/config/configDraft.ts';

const FIELDS = new Map<string, readonly [FieldName<SanArray>, (value: string) => unknown]>([
  ['polling_interval', ['pollingInterval', Number]],
  ['dev_loss_tmo', ['devLoss', (value) => (value === 'infinity' ? 2_147_483_647 : Number(value))]],
  ['path_grouping_policy', ['pathGrouping', String]],
  ['prio', ['prio', String]],
  ['path_checker', ['pathChecker', String]],
  ['failback', ['failback', String]],
  ['find_multipaths', ['findMultipaths', (value) => value.replace(/^on$/, 'yes').replace(/^off$/, 'no')]],
]);

/** Options that are not imported: they identify a device or map, or every bundle generates them. */
const NO_SETTING =
  /^(?:(?:wwid|alias|vendor|product) .*|user_friendly_names no|reservation_key file|path_selector service-time 0|detect_(?:prio|checker) no)$/;

/**
 * Sets an array's fields in multipath.conf(5) order: defaults, device section, overrides, then its first map's section. If the array model is
 * unknown, a device section applies only if the file has no other.
 */
export function applyMultipathSettings(
  draft: ConfigDraft,
  array: SanArray,
  { defaults, devices, overrides }: MultipathConf,
  { model, own }: { readonly model: string | undefined; readonly own: readonly Setting[] },
): void {
  const vendorOf = (settings: readonly Setting[]): string =>
    /[\w-]+/.exec(settingOf(settings, 'vendor')?.value ?? '')?.[0] ?? '';
  const device =
    model === undefined
      ? devices.find(() => devices.length === 1)
      : devices.findLast(({ settings }) => model.startsWith(vendorOf(settings)));
  const settings = [...defaults, ...(device?.settings ?? []), ...overrides, ...own];
  for (const setting of new Map(settings.map((one) => [one.name, one])).values()) {
    const { name, value, at } = setting;
    const [field, read] = FIELDS.get(name) ?? [];
    if (field) draft.take(array, field, setting, read);
    else if (name === 'no_path_retry') {
      if (/^[1-9]/.test(value)) draft.set(array, 'noPathRetry', Number(value), at);
      else draft.set(array, 'whenNoPath', value.replace(/^0$/, 'fail'), at);
    } else if (name === 'fast_io_fail_tmo') {
      if (value === 'off') draft.set(array, 'failFast', 'off', at);
      else draft.set(array, 'fastIoFail', Number(value), at);
    } else if (!NO_SETTING.test(`${name} ${value}`))
      leaveOut(draft.report, { at }, `The multipath setting ${quoted(name)} was not imported.`);
  }
  // If unset, these values come from the multipath-tools hardware table for the array model, so they are unknown.
  if (!settingOf(settings, 'no_path_retry')) draft.markUnknown(array, 'whenNoPath');
  for (const other of devices)
    if (other !== device && model === undefined)
      leaveOut(draft.report, other, 'No LUN is known to match this device section. It was not imported.');
}

/** Valid multipath-tools plugins that the design's fields do not offer. */
const OTHER_PLUGINS = /^(?:ana|datacore|iet|random|weightedpath|cciss_tur|none)$/;

/** Records unknown prioritizers and checkers. multipath-tools itself detects them only when it tries to use them. */
export function checkMultipathConf(
  draft: ConfigDraft,
  array: SanArray | undefined,
  { defaults, devices, overrides, maps }: MultipathConf,
): void {
  for (const { name, value, at } of [
    ...defaults,
    ...overrides,
    ...[...devices, ...maps].flatMap(({ settings }) => settings),
  ]) {
    const field = name === 'prio' || name === 'path_checker' ? FIELDS.get(name)?.[0] : undefined;
    if (!field || OTHER_PLUGINS.test(value) || SanArray.fields[field]?.safeParse(value).success) continue;
    const message = `multipath-tools has no ${name === 'prio' ? 'prioritizer' : 'path checker'} named ${quoted(value)}.`;
    if (array) draft.mistake(array, 'san/multipath-plugin-unknown', at, message);
    else draft.report(at, message);
  }
}
