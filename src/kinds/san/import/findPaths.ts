import { groupBy } from '#core/model/groupBy.ts';
import { enclosing, type DrawnLink, type DrawnPart } from '#import/exported/drawnTopology.ts';
import type { TopologyImport } from '#import/exported/topologyImport.ts';
import { MAX_DOT_EDGES } from '#import/limits.ts';

/** A switch in an exported diagram, with the paths through it. */
export interface DrawnFabric {
  readonly part: DrawnPart;
  readonly controllers: readonly DrawnPart[];
  readonly paths: readonly { readonly server: DrawnPart; readonly controller: DrawnPart }[];
}

/** Joins the two halves of each path: from a server to a switch, and from there to a controller. */
export function findPaths(context: TopologyImport): DrawnFabric[] {
  const controllersOf = groupBy(context.parts('controller').filter(context.idOf), (part) => enclosing(part, 'array'));
  takeLunLines(controllersOf, context);
  const used = new Set<DrawnPart>();
  let room = MAX_DOT_EDGES;
  return context.parts('switch').map((part): DrawnFabric => {
    const lines = context.linksFrom(part, 'line');
    const found = lines.flatMap(({ link, to }) => {
      const own =
        to.role === 'array'
          ? chooseControllers({ part, link, used }, controllersOf.get(to) ?? [], context)
          : to.role === 'controller' && context.idOf(to)
            ? [to]
            : [];
      if (own.length > 0) context.take(link);
      return own;
    });
    const controllers = [...new Set(found)];
    const servers = groupBy(
      lines.filter(({ to }) => to.role === 'server' && controllers.length > 0),
      ({ to }) => to,
    );
    const paths = [...servers].flatMap(([server, [{ link }]], at) => {
      const count = countIn(link) ?? controllers.length;
      if (controllers.length > room) return [];
      room -= controllers.length;
      context.take(link);
      if (count !== controllers.length) {
        context.builder.report(
          server.place,
          `The number of paths via ${part.name} (${count}) differs from its number of array ports (${controllers.length}). Check which ports the server uses.`,
        );
      } else if (countIn(link) === undefined && count > 1) {
        context.assume(
          'The graph does not show which server uses which controller behind a switch. A path to each was assumed.',
        );
      }
      return controllers
        .filter((_, place) => (place + at) % controllers.length < count)
        .map((controller) => ({ server, controller }));
    });
    return { part, controllers, paths };
  });
}

function countIn({ label }: DrawnLink): number | undefined {
  const count = /^(\d+) (?:path|port)s?$/.exec(label)?.[1];
  return count === undefined ? undefined : Number(count);
}

/** Guesses which controllers a switch reaches, because the workbench style shows only a port count. "Switch A" first gets those ending in "A". */
function chooseControllers(
  { part, link, used }: { readonly part: DrawnPart; readonly link: DrawnLink; readonly used: Set<DrawnPart> },
  controllers: readonly DrawnPart[],
  context: TopologyImport,
): DrawnPart[] {
  const count = countIn(link) ?? controllers.length;
  const lastWord = ({ name }: DrawnPart): string | undefined => name.split(' ').at(-1);
  const rankOf = (one: DrawnPart): number => (lastWord(one) === lastWord(part) ? 0 : used.has(one) ? 2 : 1);
  const chosen = controllers.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, count);
  for (const controller of chosen) used.add(controller);
  if (count !== controllers.length) {
    const names = chosen.map(({ name }) => `"${name}"`).join(', ') || 'none';
    context.builder.report(
      link.place,
      `The graph shows "${link.label}" on ${part.name}, but not which. Assumed: ${names}.`,
    );
  }
  return chosen;
}

/** Consumes the controller-to-LUN lines. Releases up to 0.5.0 drew them, although every controller serves all LUNs. */
function takeLunLines(
  controllersOf: ReadonlyMap<DrawnPart | undefined, readonly DrawnPart[]>,
  context: TopologyImport,
): void {
  for (const lun of context.parts('lun')) {
    const controllers = controllersOf.get(enclosing(lun, 'array')) ?? [];
    const lines = context.linksFrom(lun, 'line').filter(({ to }) => controllers.includes(to));
    context.take(...lines.map(({ link }) => link));
  }
}
