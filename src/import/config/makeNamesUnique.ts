import type { ElementBase } from '../../core/model/element.ts';
import { fieldValue } from '../../core/model/fieldValue.ts';
import { quoted } from '../../formats/config/source.ts';
import { Cluster } from '../../kinds/cluster/index.ts';
import { Resource, Volume } from '../../kinds/drbd/index.ts';
import { GlusterVolume } from '../../kinds/gluster/index.ts';
import { Lun } from '../../kinds/san/index.ts';
import type { ConfigDraft, FieldName } from './configDraft.ts';

/** Separate clusters may both have an `r0`, but a design identifies these elements by name. Later ones get a number as a placeholder. */
export function makeNamesUnique(draft: ConfigDraft): void {
  const number = <T extends ElementBase>(elements: readonly T[], field: FieldName<T>): void => {
    const counts = new Map<unknown, number>();
    for (const element of elements) {
      const name = fieldValue(element, field);
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      if (count === 1 || typeof name !== 'string' || name === '') continue;
      const unique = `${name.slice(0, 90)}-${count}`;
      draft.set(element, field, unique, draft.lineOf(element));
      draft.markUnknown(element, field);
      draft.report(
        draft.lineOf(element),
        `Another cluster also uses the name ${quoted(name)}, so this one was imported as ${quoted(unique)}. To keep the name, import each cluster on its own.`,
      );
    }
  };
  number(draft.all(Cluster), 'clusterName');
  number(draft.all(Resource), 'resourceName');
  number(draft.all(GlusterVolume), 'volumeName');
  number<Volume | Lun>([...draft.all(Volume), ...draft.all(Lun)], 'volumeGroup');
}
