import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';

/** A design with one OS disk, and at most two services per server. More of either make a search slower, and find nothing new. */
export function smallerDesign(design: Design): Design {
  const elements = Object.values(design.elements);
  const osDisks = elements.filter((element) => element.type === 'disk' && element['purpose'] === 'os');
  const services = elements.filter(({ type }) => type === 'service');
  const extraServices = services.filter(
    (service, at) => services.slice(0, at).filter((other) => other['serverId'] === service['serverId']).length >= 2,
  );
  return engine.remove(
    design,
    [...osDisks.slice(1), ...extraServices].map(({ id }) => id),
  );
}
