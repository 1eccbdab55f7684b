import type { LookChoice } from '#core/model/look.ts';
import type { ViewSettings } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';

/** Something in the input that was not imported. */
export interface ImportProblem {
  /** Its location in the input: "node \"x\"", "line 12". */
  readonly place: string;
  readonly message: string;
}

/** The result of an import, before the user has accepted it. */
export interface Draft {
  readonly title: string;
  readonly elements: readonly ElementBase[];
  readonly view?: Partial<ViewSettings>;
  readonly look?: LookChoice;
  readonly problems: readonly ImportProblem[];
  /** The groups of servers that share a frame. The `cluster` element kind turns each group into a cluster. */
  readonly serverGroups?: readonly {
    readonly name: string;
    /** The place of the frame, if it is drawn. */ readonly place?: string;
    readonly serverIds: readonly ElementId[];
  }[];
}

/** One option that the user can choose when importing a file that holds several graphs. */
export interface ImportChoice {
  readonly label: string;
  readonly draft: Draft;
}
