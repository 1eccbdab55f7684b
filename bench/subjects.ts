import { patchView } from '../src/core/edits/patchView.ts';
import type { Design } from '../src/core/model/design.ts';
import { styleFields } from '../src/core/model/views.ts';
import {
  designOfDependencies,
  designOfGlusterPool,
  designOfPairs,
  designOfSanCluster,
  smallDesigns,
  withNetworks,
} from './designs.ts';

/** A design whose edits are timed. */
export interface Subject {
  readonly design: Design;
  /** The least speed of the finished picture, as a multiple of the baseline's. */
  readonly target?: number;
  /** A small design is timed on several pages, because a pause of a few milliseconds changes its times by half. */
  readonly isSmall?: true;
  readonly hasBaseline?: false;
}

export function timedSubjects(): Subject[] {
  const inGraphviz = (design: Design): Subject => ({
    design: { ...patchView(design, styleFields('docs')), title: `${design.title}, Graphviz style` },
  });
  const inWorkbench = (subject: Subject): Subject => ({
    ...subject,
    design: patchView(subject.design, styleFields('workbench')),
  });
  const arranged: Subject[] = [
    ...smallDesigns().map((design): Subject => ({ design, target: 0.5, isSmall: true })),
    { design: withNetworks(designOfPairs(100)), target: 3 },
    { design: designOfDependencies(100), target: 1 },
    ...[designOfPairs(100), designOfGlusterPool(), designOfSanCluster()].map((design) => ({ design })),
    { design: designOfPairs(1_000), hasBaseline: false },
  ];
  return [...arranged.map(inWorkbench), ...[designOfPairs(100), designOfDependencies(100)].map(inGraphviz)];
}
