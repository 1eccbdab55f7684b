import { once } from '../../core/lazy.ts';
import { bySiblingOrder, type DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementId } from '../../core/model/element.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import type { CanvasPart } from './canvasPart.ts';
import type { CanvasNode, CanvasTree } from './canvasTree.ts';
import { boxesIn, byPlace, createNode, findParents } from './nestBoxes.ts';

/** Puts the sections into the boxes of the shared elements. It does not visit what is inside their outermost boxes. */
export function arrangeCanvas(
  index: DesignIndex,
  sharedParts: readonly CanvasPart[],
  { sections, sectionOf }: Pick<CanvasTree, 'sections' | 'sectionOf'>,
): CanvasTree {
  const boxes = boxesIn(sharedParts);
  const parents = findParents(sharedParts, boxes);
  const boxesByParent = groupBy(boxes.values(), ({ elementId }) => parents.get(elementId));
  const topsByParent = groupBy(
    sections.flatMap(({ tops }) => tops),
    ({ parentId }) => parentId,
  );
  const containersByOwner = once(() => {
    const nodes = sections.flatMap((section) => [...section.nodes.values()]);
    const containers = [...boxes.values(), ...nodes.map(({ box }) => box)].filter(({ form }) => form === 'container');
    const elements = containers.flatMap(({ elementId }) => index.get(elementId) ?? []);
    return groupBy(elements, (element) => index.parentOf(element)?.id);
  });
  const shared = new Map<ElementId, CanvasNode>();

  const grow = (parentId: ElementId | undefined): CanvasNode[] => {
    const nodes = (boxesByParent.get(parentId) ?? []).flatMap((box) => {
      const element = index.get(box.elementId);
      if (!element) return [];
      const node = createNode({ element, box, parentId, children: grow(element.id) }, () =>
        (containersByOwner().get(element.id) ?? []).toSorted(bySiblingOrder),
      );
      shared.set(node.id, node);
      return [node];
    });
    return [...nodes, ...(topsByParent.get(parentId) ?? [])].sort(byPlace);
  };
  const node: CanvasTree['node'] = (id) =>
    id === undefined ? undefined : (shared.get(id) ?? sectionOf(id).nodes.get(id));
  const links = once(() => sections.flatMap((section) => section.links));
  return {
    roots: grow(undefined),
    get links() {
      return links();
    },
    sections,
    positions: new Map(Object.entries(index.design.view.positions ?? {})),
    sectionOf,
    node,
    containerOf: (id) => node(id)?.parentId,
  };
}
