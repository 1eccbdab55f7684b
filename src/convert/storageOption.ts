import { putElements } from '#core/edits/edit.ts';
import { withPatch, withViews } from '#core/edits/patchView.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { titleWithSuffix, waiverKey, type Design, type View } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { viewsOf } from '#core/model/views.ts';
import { succeed, type Result } from '#core/result.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { Engine } from '#engine/addRules.ts';
import { Mount } from '#kinds/common/index.ts';
import { changeStorage, type StorageChange } from './changeStorage.ts';
import { dataSetsAt, isOfType } from './dataSets.ts';

/** The words that can be untrue once an element of the type is gone. */
const WORDS: Readonly<Record<string, string>> = {
  'drbd-resource': String.raw`DRBD\d*|replica\w*|mirror\w*|primary|secondary|tie-?breaker|cross-link|protocol [ABC]`,
  'drbd-remote-copy': 'copy|recovery',
  lun: 'SAN|LUNs?|arrays?|fabrics?|(?:multi)?paths?|iSCSI|Fibre Channel',
  filer: 'NAS|NFS|filers?|exports?',
  'nfs-server': 'NFS',
  'gluster-volume': String.raw`Gluster\w*|replica\w*|bricks?|arbiters?|pool`,
  cluster: 'cluster|pair',
  disk: 'disks?',
};

/** The elements whose names are free labels, which no configuration file depends on. */
const LABELED = /^(?:server|cluster|frame|arrow)$/;

/**
 * The result of a change of storage as a design of its own. Its title states the storage, and it has none of the author's text about what the
 * change removed. The same design and change give the same result.
 */
export function storageOption(engine: Engine, before: Design, change: StorageChange): Result<Design, string> {
  const result = changeStorage(engine, before, change, sequentialIds(before.elements));
  if (!result.ok) return result;
  const { document: _document, note, ...after } = result.value;
  const isOutdated = outdatedTest(before, after);
  const { index, findings } = engine.analyze(result.value);
  const used = new Set(findings.map(({ ruleId, elementId }) => waiverKey(ruleId, elementId)));
  const elements = index.elements.map((element): ElementBase => {
    const { note: own, ...bare } = element;
    const one = isOutdated(own) ? bare : element;
    if (!LABELED.test(one.type) || !isOutdated(one.name)) return one;
    const plain = fieldValue(one, 'hostName') ?? fieldValue(one, 'clusterName');
    return { ...one, name: typeof plain === 'string' ? plain : '' };
  });
  const views = viewsOf(after).flatMap((view, at) =>
    at > 0 && isOutdated(view.name) ? [] : withoutText(view, isOutdated),
  );
  return succeed({
    ...withViews(putElements(after, elements), views),
    title: titleOf(engine, before, change, isOutdated),
    ...(note !== undefined && !isOutdated(note) && { note }),
    waivers: Object.fromEntries(Object.entries(after.waivers).filter(([key]) => used.has(key))),
  });
}

type TextTest = (text: string | undefined) => boolean;

/** Finds the text that names a removed server, or uses the terms of removed storage or of a changed mode or filesystem. */
function outdatedTest(before: Design, after: Design): TextTest {
  const words = Object.values(before.elements).flatMap((old) => {
    const now = after.elements[old.id];
    const values = ['mode', 'fsType'].flatMap((key) => {
      const value = fieldValue(old, key);
      return typeof value === 'string' && value !== (now && fieldValue(now, key)) ? value : [];
    });
    const name =
      !now && /^(?:server|site)$/.test(old.type) && old.name ? old.name.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&') : [];
    return [values, name, (!now && WORDS[old.type]) || []].flat();
  });
  const pattern = new RegExp(String.raw`(?<![\p{L}\d])(?:${[...new Set(words)].join('|')})(?![\p{L}\d])`, 'iu');
  return (text) => words.length > 0 && pattern.test(text ?? '');
}

function withoutText(view: View, isOutdated: TextTest): View {
  const appearance = Object.entries(view.appearance ?? {}).flatMap(([key, own]) => {
    const kept = Object.entries(own).filter(
      ([name, text]) => !(/^(?:label|text)$/.test(name) && isOutdated(String(text))),
    );
    return kept.length > 0 ? [[key, Object.fromEntries(kept)] as const] : [];
  });
  return withPatch(view, {
    appearance: Object.fromEntries(appearance),
    ...(isOutdated(view.name) && { name: undefined }),
    ...(isOutdated(view.caption) && { caption: undefined }),
  });
}

/** "PostgreSQL on DRBD" becomes "PostgreSQL on SAN", and "DRBD pair" becomes "SAN option". If other data stays where it is, the title names the paths. */
function titleOf(engine: Engine, design: Design, { elementId, type }: StorageChange, isOutdated: TextTest): string {
  const state = engine.analyze(design);
  const moved = dataSetsAt(state, elementId);
  const isPartial = state.index
    .all(Mount)
    .flatMap(({ id }) => dataSetsAt(state, id))
    .some(
      (data) =>
        !isOfType(data, type, state.index) &&
        !moved.some(
          ({ source, exporterIds }) =>
            source === data.source || exporterIds.includes(state.index.parentOf(data.source)?.id ?? ''),
        ),
    );
  const clauses = design.title.split(/(?= on | with |[,:;] | [(–—-])/);
  const [family = ''] = type.title.split(' ');
  const end = clauses.findIndex(
    (clause) => /^ on |^ with \//.test(clause) || clause.includes(family) || isOutdated(clause),
  );
  const title = clauses
    .slice(0, end < 0 ? undefined : end)
    .join('')
    .trim();
  const paths = joinNames([...new Set(moved.map(({ mounts }) => mounts[0].path))]);
  const what = paths.length > 60 ? 'some data' : paths;
  if (title === '') return isPartial ? `${what} on ${type.title}` : `${type.title} option`;
  return titleWithSuffix({ ...design, title }, `${isPartial ? ` with ${what}` : ''} on ${type.title}`);
}
