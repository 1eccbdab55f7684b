import { groupBy } from '#core/model/groupBy.ts';
import { MAX_DEVIATIONS, MAX_SOURCE_TEXT, type Deviation } from '#core/model/imported.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { leaveOut, quoted, type Remark, type Setting } from '#formats/config/source.ts';
import { allOptionsOf, isDiskless, placesOf, type Place } from '#formats/drbd/effectiveSettings.ts';
import { normalValue } from '#formats/drbd/optionValues.ts';
import type { DrbdHost } from '#formats/drbd/parseDrbd.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import type { Server } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Resource } from '../../index.ts';
import { isSwitchedManually } from '../../model/isSwitchedManually.ts';
import { bundlePlaces, labelOf } from './bundlePlaces.ts';
import type { Resolved } from './resolveOptions.ts';

/** An imported resource with the definition that it came from. */
export interface Reviewed extends Resolved {
  readonly resource: Resource;
  readonly servers: ReadonlyMap<DrbdHost, Server>;
}

/** One setting at one place, in the files and in the bundle. */
interface Compared {
  readonly name: string;
  readonly place: Place;
  readonly source: Setting | undefined;
  readonly value: string;
  readonly inBundle: string;
}

/** The fence handlers count as the same in any folder, for any version, and behind the wrappers of a bundle. */
const STOCK_HANDLER =
  /^(?:\/etc\/drbd\.d\/local-peers\.sh [\d,]+ )?(?:\S+\/crm-|\/etc\/drbd\.d\/)((?:un)?fence-peer)(?:\.9)?\.sh$/;

/** The value in effect at a place. */
export function valueAt(place: Place | undefined, name: string): string {
  const value = place?.settings.get(name)?.value;
  if (name === 'bitmap' && value === undefined && place?.hosts.some(isDiskless)) return 'no';
  const normal = normalValue(name, value)
    .replace(STOCK_HANDLER, 'crm-$1.sh')
    .replaceAll('/usr/lib/drbd/', '/lib/drbd/');
  return normal.slice(0, MAX_SOURCE_TEXT);
}

function settingName(name: string, { label }: Place): string {
  return `${name} ${label}`.trim().slice(0, MAX_SOURCE_TEXT);
}

/** Reports each setting in which the bundle differs from the files, and leaves out the lines that have no effect. */
export function reviewResources(
  draft: ConfigDraft,
  all: readonly Reviewed[],
  context: Pick<ViewContext, 'index' | 'managers'>,
): void {
  const reviews = all.map((one) => ({ ...one, compared: compare(one, context) }));
  const sources = reviews.flatMap(({ compared }) => compared);
  const kept = new Set(sources.flatMap(({ source, value, inBundle }) => (value === inBundle ? source : [])));
  for (const { resource, definition, compared } of reviews) {
    const isManual = isSwitchedManually(resource, context);
    const counts = groupBy(compared, ({ name }) => name);
    const deviations: Deviation[] = [];
    const different = compared.filter(({ value, inBundle }) => value !== inBundle);
    const keyOf = ({ name, value, inBundle, source }: Compared): string =>
      [name, value, inBundle, source?.at.file, source?.at.line].join('\n');
    for (const group of groupBy(different, keyOf).values()) {
      const [{ name, value, inBundle, source, place }] = group;
      const isEverywhere = place.level !== 'path' && group.length === counts.get(name)?.length;
      const where = isEverywhere ? '' : ` ${joinFirstNames(group.map((one) => one.place.label))}`;
      const isForCluster =
        isManual && /^(?:fencing|crm-(?:un)?fence-peer\.sh)$/.test(name === 'fencing' ? name : value);
      const reason = isForCluster ? ' Fencing requires Pacemaker.' : inBundle === 'block' ? PULL_AHEAD : '';
      const message = `${definition.name} has ${describe(name, value)}${where}, but a bundle sets ${describe(name, inBundle)}.${reason}`;
      const isUnusual = !isForCluster && place.level !== 'resource';
      // Every bundle reports a split brain to root.
      const kind: Remark['kind'] = isUnusual ? undefined : name === 'split-brain' && !source ? 'detail' : 'note';
      const at = source?.at ?? definition.at;
      const isDropped = source && 'section' in source && !kept.has(source) && !isForCluster;
      draft.report(at, message, kind, isDropped ? source : undefined);
      for (const one of group) deviations.push({ ...at, name: settingName(name, one.place), value, isUnusual });
    }
    draft.annotate(resource, { deviations: deviations.slice(0, MAX_DEVIATIONS) });
  }
  const used = new Set<Setting>(
    all.flatMap(({ scopes, options }) => [...options, ...scopes.flatMap((scope) => [...scope.options.values()])]),
  );
  for (const option of new Set(all.flatMap(({ definition }) => allOptionsOf(definition)))) {
    if (option.name === 'shared-secret') leaveOut(draft.report, option, 'A design does not hold secrets.', 'detail');
    else if (!used.has(option))
      leaveOut(draft.report, option, 'This option has no effect: it is overridden, or applies to nothing.', 'detail');
  }
}

const PULL_AHEAD = ' With pull-ahead, a burst of writes makes the peer inconsistent.';

function describe(name: string, value: string): string {
  if (value === 'none') return `no ${name}`;
  return `${name} ${/^[\w.:[\]-]{1,80}$/.test(value) ? value : quoted(value)}`;
}

function compare(
  { resource, definition, isDrbd9, servers }: Reviewed,
  context: Pick<ViewContext, 'index' | 'managers'>,
): readonly Compared[] {
  const generated = new Map(bundlePlaces(resource, context).map((place) => [place.label, place]));
  if (generated.size === 0) return [];
  const own = placesOf(definition, isDrbd9, (host) => labelOf(servers.get(host)));
  const labels = new Set(own.map(({ label }) => label));
  // drbdsetup shows only the connections of its host.
  const added = [...generated.values()].filter(
    ({ level, label }) => level === 'path' && !definition.isRunning && !labels.has(label),
  );
  const places = [...own, ...added.map((place) => ({ ...place, settings: new Map<string, Setting>() }))];
  const [all, levels] = [[...places, ...generated.values()], groupBy(places, ({ level }) => level)];
  return [...groupBy(all, ({ level }) => level)].flatMap(([level, ofBoth]) => {
    // drbdsetup does not show the handlers.
    if (level === 'resource' && definition.isRunning) return [];
    const names = [...new Set(ofBoth.flatMap(({ settings }) => [...settings.keys()]))];
    return (levels.get(level) ?? []).flatMap((place) =>
      names.flatMap((name): Compared[] => {
        const source = place.settings.get(name);
        // The design has a placeholder for these.
        if (!source && labels.has(place.label) && /^(?:address|minor)$/.test(name)) return [];
        return [
          { name, place, source, value: valueAt(place, name), inBundle: valueAt(generated.get(place.label), name) },
        ];
      }),
    );
  });
}
