import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { patchElement } from '#core/edits/edit.ts';
import { unusedNumber } from '#core/edits/unused.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { NumberField } from '#core/model/identifiers.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { engine } from '#engine/engine.ts';
import { lunsOf, matchRawVolumes, Service, withKeptDefaults } from '#kinds/common/index.ts';

// Numbers that name data are fields of the design. A new element that has the number of another one gets an unused number. For an
// existing element, the user has chosen that number, so the change is refused.

export interface CarryOptions {
  /** The id that an element of the target has in the source. */
  idOf(this: void, id: ElementId): ElementId;
  /** True if the source is the planned state of the target, so that its numbers apply as they are. */
  readonly isPlanned: boolean;
}

export interface Carried {
  readonly design: Design;
  readonly renumbered: readonly string[];
}

const REMEDY = 'Choose an unused number, or free this one in an earlier plan.';

/** Keeps each number field, such as a DRBD minor or an fsid, from taking the value that another element has in the source. */
export function carryNumberFields(
  source: Design,
  target: Design,
  [old, now]: readonly [readonly NumberField[], readonly NumberField[]],
  { idOf, isPlanned }: CarryOptions,
): Carried {
  const known = old.filter(({ element, field }) => !unknownFields(element, source).includes(field));
  const used = [...old, ...now].map(({ field, number }) => ({ field, number }));
  const renumbered: string[] = [];
  let design = target;
  for (const { element, field, number, scopeIds, lowest } of now) {
    const alike = known.filter((one) => one.field === field);
    const own = alike.find((one) => one.element.id === idOf(element.id));
    if (own?.number === number || unknownFields(element, target).includes(field)) continue;
    if (isPlanned) {
      if (own) design = patchElement(design, element.id, { [field]: own.number });
      continue;
    }
    const holder = alike.find((one) => one.number === number && scopeIds.some((id) => one.scopeIds.includes(idOf(id))));
    if (!holder) continue;
    const problem = `The ${field} ${number} of ${element.name} belongs to ${holder.element.name} on the running hosts.`;
    if (source.elements[idOf(element.id)] || number < lowest)
      throw new ConfigProblem(`${problem} ${REMEDY}`, element.id, field);
    const free = unusedNumber(
      used.flatMap((one) => (one.field === field ? one.number : [])),
      lowest,
    );
    used.push({ field, number: free });
    renumbered.push(`${problem} The plan uses ${free} instead.`);
    design = patchElement(design, element.id, { [field]: free });
  }
  return { design, renumbered };
}

/** Keeps the LUN and the logical volume of each raw volume, and keeps a new one from taking those of a removed one. */
export function carryRawVolumes(source: Design, target: Design, { idOf, isPlanned }: CarryOptions): Carried {
  const [before, after] = [engine.analyze(source).index, engine.analyze(target).index];
  const renumbered: string[] = [];
  let design = target;
  for (const service of after.all(Service)) {
    const old = before.find(Service, idOf(service.id));
    if (!old?.rawVolumes || unknownFields(old, source).includes('rawVolumes')) continue;
    const refuse = (message: string): never => {
      throw new ConfigProblem(message, service.id, 'rawVolumes');
    };
    const matches = matchRawVolumes([old, before], [service, after], idOf);
    const oldRows = matchRawVolumes([old, before], [old, before]).map(({ now }) => now);
    const used = [...lunsOf(old), ...lunsOf(service)];
    const rawVolumes = matches.map((match) => {
      if (match.isAmbiguous && !isPlanned)
        refuse(
          `It is not clear which raw volume of ${service.name} was removed. Enter the logical volume of each remaining one.`,
        );
      const kept = withKeptDefaults(match, service);
      const lun = kept.lun ?? match.now.lun;
      if (isPlanned)
        return match.old && service.role === 'iscsi' && lun !== match.old.lun ? { ...kept, lun: match.old.lun } : kept;
      const name = kept.logicalVolume ?? match.now.logicalVolume;
      if (match.old && (match.old.logicalVolume === undefined) !== (name === undefined))
        refuse(
          `${after.get(kept.storageId)?.name ?? ''} holds the data of ${service.name} ${name === undefined ? 'in a logical volume' : 'without LVM'}, so a change to its volume group would lose that data. Add a new volume, and copy the data to it.`,
        );
      if (
        !match.old &&
        name !== undefined &&
        oldRows.some((row) => row.logicalVolume === name && row.volume.storageId === kept.storageId)
      )
        refuse(
          `The logical volume ${name} holds the data of another raw volume of ${service.name}. Enter another name.`,
        );
      if (service.role !== 'iscsi' || old.role !== 'iscsi' || lun === match.old?.lun || !lunsOf(old).includes(lun))
        return kept;
      const problem = `LUN ${lun} of ${service.name} is another device on the running hosts.`;
      if (match.old) refuse(`${problem} ${REMEDY}`);
      const free = unusedNumber(used, 0);
      used.push(free);
      renumbered.push(`${problem} The plan exports ${after.get(kept.storageId)?.name ?? ''} as LUN ${free} instead.`);
      return { ...kept, lun: free };
    });
    if (rawVolumes.some((row, at) => row !== service.rawVolumes?.[at]))
      design = patchElement(design, service.id, { rawVolumes });
  }
  return { design, renumbered };
}
