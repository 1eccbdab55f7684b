import { putElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { isA } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { diskNameIn, type LookChoice } from '#core/model/look.ts';
import { Disk } from '#kinds/common/index.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';

/** The design with its disks named as the figures of a look name them. */
export function withDiskWords(design: Design, look: LookChoice): Design {
  const renamed = Object.values(design.elements).flatMap((disk) =>
    isA(Disk, disk) && diskNameIn(look, disk.name) !== disk.name ? { ...disk, name: diskNameIn(look, disk.name) } : [],
  );
  return putElements(design, renamed);
}

/** The report of a design with the same words. Disks of one name in one server are told apart by their devices. */
export function withDiskNames(report: ResilienceReport, { elements }: Design, look: LookChoice): ResilienceReport {
  const namesakes = groupBy(report.components, ({ name }) => name);
  const components = report.components.map((component) => {
    const disk = elements[component.id];
    if (!isA(Disk, disk) || !component.name.startsWith(disk.name)) return component;
    const device = namesakes.get(component.name)?.length === 1 ? '' : ` ${disk.device}`;
    return { ...component, name: `${diskNameIn(look, disk.name)}${device}${component.name.slice(disk.name.length)}` };
  });
  return { ...report, components };
}
