import { putElements, withFields } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/engine.ts';
import { boundDirectories, dataMountOf, namesItsData, Service } from '#kinds/common/index.ts';

/**
 * Returns a function that clears the packaged directories of the services that a new mount point would give bind mounts, although
 * a parameter leads them to their data. The sources of those mounts would not exist.
 */
export function keepUnbound(
  current: Design,
  target: Design,
): (design: Design, idOf?: (id: ElementId) => ElementId) => Design {
  const isBoundIn = (design: Design, id: ElementId): boolean | undefined => {
    const { index } = engine.analyze(design);
    const service = index.find(Service, id);
    const mount = service && namesItsData(service) ? dataMountOf(service, service.serverId, index) : undefined;
    return service && mount && boundDirectories(service, mount, design.targetOs).length > 0;
  };
  const ids = Object.keys(current.elements).filter(
    (id) => current.elements[id]?.type === Service.type && isBoundIn(current, id) === false && isBoundIn(target, id),
  );
  return (design, idOf = (id) => id) => {
    const services = Object.values(design.elements).filter(({ id }) => ids.includes(idOf(id)));
    return services.length === 0
      ? design
      : putElements(
          design,
          services.map((one) => withFields(one, { directories: [] })),
        );
  };
}
