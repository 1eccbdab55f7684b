import type { Edit } from '#core/edits/edit.ts';
import type { Action } from '#core/edits/verdict.ts';
import type { ElementId } from '#core/model/element.ts';
import type { EditState } from './kind.ts';

/** A change that may make a design more resilient. The analysis decides whether it does. */
export interface Remedy {
  /** Stable across all designs in which the remedy is offered. */
  readonly id: string;
  readonly label: string;
  readonly edit: Edit;
  /** Remedies that add a server are applied first, so that the other remedies also cover the new server. */
  readonly addsServer?: true;
}

export interface RemedyContext extends EditState {
  /** The elements that must stay on one power feed, according to all kinds. */
  readonly singleFeedIds: ReadonlySet<ElementId>;
  /** Adds a new server as a node of a cluster, as the editor does. */
  addNodeTo(clusterId: ElementId): Edit;
  /** The action of an element's menu, if it is offered. */
  actionOf(elementId: ElementId, actionId: string): Action | undefined;
}
