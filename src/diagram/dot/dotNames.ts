import type { ElementId } from '#core/model/element.ts';
import { isPlainName } from '#formats/dot/dotText.ts';
import type { Picture, PictureFrame } from '../picture/picture.ts';

/** The DOT names of nodes and Graphviz clusters (subgraphs), by element. */
export interface DotNames {
  nodeOf(id: ElementId): string;
  clusterOf(id: ElementId): string;
}

/**
 * Readable DOT names, as in the Kolab documentation. A unique label is the name of its node ("LDAP?"), and repeated labels are
 * numbered in print order ("Data Disk 0"). A label that Graphviz might misread is replaced by the type of the box.
 */
export function readableNames(picture: Picture): DotNames {
  const nodes = nameNodes(picture);
  const clusters = nameClusters(picture);
  return {
    nodeOf: (id) => nodes.get(id) ?? id,
    clusterOf: (id) => clusters.get(id) ?? `cluster_${id}`,
  };
}

/** A box's number is never below its server's number, so that "OS Disk 2" and "Data Disk 2" are in the same server. */
function nameNodes({ boxes, groups }: Picture): ReadonlyMap<ElementId, string> {
  const servers = new Map(groups.filter((group) => group.shape === 'server').map((group, at) => [group.elementId, at]));
  const stems = boxes.map((box) => (isPlainName(box.label) ? box.label : capitalised(box.shape)));
  const uses = new Map<string, number>();
  for (const stem of stems) uses.set(stem, (uses.get(stem) ?? 0) + 1);
  const unused = createCounter(stems.filter((stem) => uses.get(stem) === 1));
  return new Map(
    boxes.map((box, at) => {
      const stem = stems[at] ?? box.elementId;
      const server = servers.get(box.parentId ?? '') ?? 0;
      return [box.elementId, uses.get(stem) === 1 ? stem : unused(`${stem} `, server)];
    }),
  );
}

function nameClusters({ groups }: Picture): ReadonlyMap<ElementId, string> {
  const unused = createCounter([]);
  const names = new Map<ElementId, string>();
  const stems = new Map<ElementId, string>();
  for (const group of groups) {
    const inherited = group.parentId === undefined ? undefined : stems.get(group.parentId);
    const stem = group.stem ?? inherited;
    if (stem === undefined) names.set(group.elementId, `cluster_${unused(slugOf(group), undefined)}`);
    else {
      stems.set(group.elementId, stem);
      names.set(group.elementId, `cluster_${unused(stem, 0)}`);
    }
  }
  return names;
}

function slugOf(group: PictureFrame): string {
  const slug = group.title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_')
    .replace(/^_+|_+$/g, '');
  return /^[a-z]/.test(slug) ? slug.slice(0, 60) : group.shape;
}

/** Returns increasing numbers for each stem, starting at `first`. Without `first`, the first use has no number and the second gets 2. */
function createCounter(taken: readonly string[]): (stem: string, first: number | undefined) => string {
  const used = new Set(taken);
  const counts = new Map<string, number>();
  return (stem, first) => {
    if (first === undefined && !used.has(stem)) {
      used.add(stem);
      return stem;
    }
    let count = Math.max(counts.get(stem) ?? 0, first ?? 2);
    while (used.has(`${stem}${count}`)) count += 1;
    counts.set(stem, count + 1);
    used.add(`${stem}${count}`);
    return `${stem}${count}`;
  };
}

function capitalised(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
