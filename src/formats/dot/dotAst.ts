/** Attributes in the order in which they are printed. Values are DOT strings: text goes through `dotText` first. */
export type DotAttributes = readonly (readonly [name: string, value: string])[];

interface Attributed {
  readonly attributes: DotAttributes;
  /** An HTML-like label. Text in it goes through `dotHtml` first. */
  readonly html?: string;
}

/** Default attributes, such as `node [style=filled]`, for the following nodes or edges in the same braces. */
export interface DotDefaults extends Attributed {
  readonly statement: 'defaults';
  readonly of: 'graph' | 'node' | 'edge';
}

/** An attribute of the enclosing graph or subgraph, such as `rankdir=LR`. */
export interface DotAssignment {
  readonly statement: 'assignment';
  readonly name: string;
  readonly value: string;
}

/** A statement that draws something. */
interface Drawn {
  /** The id of the part of a diagram that it stands for. It is not printed, and invisible helpers have none. */
  readonly partId?: string;
}

export interface DotNodeStatement extends Drawn, Attributed {
  readonly statement: 'node';
  readonly name: string;
}

export interface DotEdgeStatement extends Drawn, Attributed {
  readonly statement: 'edge';
  readonly tail: string;
  readonly head: string;
}

export interface DotSubgraphStatement extends Drawn {
  readonly statement: 'subgraph';
  /** The subgraph's name. Absent for anonymous braces. */
  readonly name?: string;
  readonly statements: readonly DotStatement[];
}

/** Fixed words for the reader of the file. */
interface DotComment {
  readonly statement: 'comment';
  readonly text: string;
}

export type DotStatement =
  | DotComment
  | DotDefaults
  | DotAssignment
  | DotNodeStatement
  | DotEdgeStatement
  | DotSubgraphStatement;

/** The syntax tree of a directed graph, for the subset of DOT that Quorate reads and writes. */
export interface DotAst {
  readonly name: string;
  readonly statements: readonly DotStatement[];
  /** Set by the parser for a `graph`, whose edges have no arrowheads by default. */
  readonly isUndirected?: true;
}

/** The attribute in which the parser keeps the markup of an HTML-like label. `label` itself is then empty. `xlabel` and the like have the same suffix. */
export const HTML_LABEL = 'label:html';

/** The `class` of an exported graph with fixed positions. Its nodes are shapes and lines of text, not elements. */
export const PLACED_CLASS = 'quorate-placed';
