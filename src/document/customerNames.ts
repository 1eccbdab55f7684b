import { putElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { isA } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { diskNameIn, type LookChoice } from '#core/model/look.ts';
import type { Analysis } from '#engine/analysis.ts';
import { servedStorageOf } from '#engine/resilience/subjects.ts';
import { nameWithType } from '#core/rules/formatNames.ts';
import { Disk, Mount } from '#kinds/common/index.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';

/** The design with its disks named as the figures of a look name them. */
export function withDiskWords(design: Design, look: LookChoice): Design {
  const renamed = Object.values(design.elements).flatMap((disk) =>
    isA(Disk, disk) && diskNameIn(look, disk.name) !== disk.name ? { ...disk, name: diskNameIn(look, disk.name) } : [],
  );
  return putElements(design, renamed);
}

/**
 * The report of a design, with names that need no diagram. Disks have the words of the look, and those of one name in one server their devices.
 * Storage says what it is, so that it is not taken for a service.
 */
export function withCustomerNames(report: ResilienceReport, { index, paths }: Analysis): ResilienceReport {
  const namesakes = groupBy(report.components, ({ name }) => name);
  const components = report.components.map((component) => {
    const [disk, { part }] = [index.find(Disk, component.id), component];
    if (!disk || !part) return component;
    const name = `${/disk/i.test(disk.name) ? '' : 'disk '}${disk.name}${namesakes.get(component.name)?.length === 1 ? '' : ` ${disk.device}`}`;
    return { ...component, name: `${name} of ${part.of}`, part: { ...part, name } };
  });
  const mounts = groupBy(index.all(Mount), ({ path }) => path);
  const services = report.services.map((service) => {
    const element = index.get(service.id);
    if (isA(Mount, element) && mounts.get(element.path)?.length === 1) return { ...service, name: element.path };
    if (!element || service.role !== 'storage') return service;
    const isUnused = servedStorageOf(element, paths)?.access === 'block';
    return { ...service, name: `${isUnused ? 'unused ' : ''}${nameWithType(element, index)}` };
  });
  return { ...report, components, services };
}
