import { COMPONENT_CLASSES, type Assumptions, type ComponentClass } from '../../src/core/model/assumptions.ts';
import { FailureDomain } from '../../src/kinds/common/index.ts';
import { change, extend, type MakeDesign } from '../rules/designs.ts';

/** The single-primary template, whose client network has this many switches. */
export function clientSwitches(count: number): MakeDesign {
  const ids = Array.from({ length: count }, (_, at) => `switch-${at}`);
  const design = extend('drbd-single-primary', (build) => {
    for (const id of ids) build.add(FailureDomain, id, id, { sort: 'switch' });
  });
  return change(design, { 'network-client': { domainIds: ids } });
}

/** Assumptions under which these classes have these availabilities, and all others never fail. */
export function availabilities(wanted: Partial<Record<ComponentClass, number>>): Partial<Assumptions> {
  return Object.fromEntries(
    COMPONENT_CLASSES.flatMap((name) => [
      [`${name}MtbfHours`, (wanted[name] ?? 0) * 10_000],
      [`${name}MttrHours`, (1 - (wanted[name] ?? 1)) * 10_000],
    ]),
  );
}
