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
  /** A small design is timed on several pages, because a pause of a few milliseconds changes its times by half. */
  readonly isSmall?: true;
  readonly hasBaseline?: false;
}

export function timedSubjects(): Subject[] {
  const small = smallDesigns().map((design): Subject => ({ design, isSmall: true }));
  const arranged: Subject[] = [
    ...small,
    ...[
      withNetworks(designOfPairs(100)),
      designOfDependencies(100),
      designOfPairs(100),
      designOfGlusterPool(),
      designOfSanCluster(),
    ].map((design) => ({ design })),
    { design: designOfPairs(1_000), hasBaseline: false },
  ];
  const drawn: Subject[] = [...small, { design: designOfPairs(100) }, { design: designOfDependencies(100) }];
  return [...arranged.map(inWorkbench), ...drawn.map(inGraphviz)];
}

function inWorkbench(subject: Subject): Subject {
  return { ...subject, design: patchView(subject.design, styleFields('workbench')) };
}

function inGraphviz({ design, ...subject }: Subject): Subject {
  return {
    ...subject,
    design: { ...patchView(design, styleFields('docs')), title: `${design.title}, Graphviz style` },
  };
}
