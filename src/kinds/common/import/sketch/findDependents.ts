import { isA } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { SketchEdge, SketchFrame } from '#import/sketch/sketch.ts';
import { isDependent, type Dependent } from '../../model/services/dependencies.ts';
import { Server, Service } from '../../model/elements/index.ts';
import { isMarkedAsTier, textLines, type SketchImport } from './sketchImport.ts';

/** The services, tiers or boxes at one end of a dependency or of the line to a member. */
export type DependentFinder = (edge: SketchEdge, side: 'from' | 'to') => Dependent[];

/**
 * In the workbench style, a line ends at a server, or at the outline of servers that all have it. Its label names the service if there are
 * several: "IMAP needs LDAP".
 */
export function createDependentFinder({ sketch, builder, elementOf }: SketchImport): DependentFinder {
  const services = groupBy(builder.all(Service), ({ serverId }) => serverId);
  const contents = groupBy([...sketch.frames, ...sketch.nodes], ({ parent }) => parent);
  return (edge, side) => {
    const label = textLines(edge).join(' ');
    const isNamed = ({ name }: Service): boolean =>
      side === 'from' ? label.startsWith(`${name} needs `) : label === name || label.endsWith(`needs ${name}`);
    const at = (item: SketchFrame): Dependent[] => {
      const element = elementOf(item);
      if (isDependent(element)) return [element];
      const own = isA(Server, element) ? (services.get(element.id) ?? []) : undefined;
      if (own) return own.length === 1 ? [...own] : own.filter(isNamed).slice(0, 1);
      return side === 'from' && !isMarkedAsTier(item) ? (contents.get(item) ?? []).flatMap(at) : [];
    };
    const end = edge[side];
    return end ? at(end) : [];
  };
}
