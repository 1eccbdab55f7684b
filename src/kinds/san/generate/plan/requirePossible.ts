import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { Lun } from '../../model/elements.ts';
import { sanClients } from '../../model/sanClients.ts';
import { wwidOf } from '../../model/wwidOf.ts';

/** @throws ConfigProblem if the hosts would lose a LUN before its data can be copied to another. */
export function requirePossible({ before, after }: ChangeContext): void {
  for (const old of before.index.all(Lun)) {
    const now = after.index.find(Lun, old.id);
    if (now && wwidOf(old) !== wwidOf(now))
      throw new ConfigProblem(
        `Another WWID is another LUN, and the hosts need both to copy the data. Keep ${old.name} as it is, add a LUN with the new WWID and its own alias, and move the filesystem, raw volume or SBD to it. That plan maps both, copies and switches. Remove ${old.name} in the next plan. If only the design had the wrong WWID, correct it in the current state too.`,
        old.id,
        'wwid',
      );
  }
  // multipath.conf is edited once, before the new LUN is used. SBD has no data to copy, and is stopped for that edit.
  const holdsData = ({ id }: Lun): boolean =>
    before.index.referrers(id).some(({ element }) => /^(?:filesystem|service|drbd-replica|brick)$/.test(element.type));
  for (const { server, luns } of sanClients(after.index)) {
    const had = sanClients(before.index).find((one) => one.server.id === server.id)?.luns ?? [];
    const added = luns.find(({ id }) => !before.index.get(id));
    const lost = had.find((lun) => holdsData(lun) && !luns.some(({ id }) => id === lun.id));
    if (added && lost)
      throw new ConfigProblem(
        `${server.name} would lose ${lost.name} while it is in use, in the step that maps ${added.name}. Keep ${lost.name} mapped in this plan, and remove it in the next.`,
        lost.id,
        'initiatorIds',
      );
  }
}
