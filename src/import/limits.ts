// Limits on input, the same in the web app, the CLI and the API. docs/reference/limits.md is checked against them.

/** The largest file that is read, in bytes. */
export const MAX_FILE_BYTES = 64_000_000;
/** The most DOT graphs in one file. */
export const MAX_GRAPHS = 20;
/** The most characters in the DOT graphs of one file. The largest graph that Quorate draws has a tenth as many. */
export const MAX_DOT_LENGTH = 2_000_000;
export const MAX_DOT_NODES = 10_000;
export const MAX_DOT_EDGES = 20_000;
export const MAX_DOT_SUBGRAPHS = 10_000;
/** The most distinct attribute names in a graph. Graphviz reserves memory for each name in every node and edge. */
export const MAX_DOT_ATTRIBUTES = 300;
/** The most files in a folder or a ZIP archive. */
export const MAX_CONFIG_FILES = 10_000;
/** The most characters in the configuration files of one import. */
export const MAX_CONFIG_LENGTH = 16_000_000;
/** The most elements that an import of configuration files creates. */
export const MAX_IMPORTED_ELEMENTS = 20_000;
/** The limits of a list of hosts. Empty rows between its hosts count. */
export const MAX_SHEET_ROWS = 2_000;
export const MAX_SHEET_COLUMNS = 200;
export const MAX_SHEET_LENGTH = 1_000_000;
/** The most servers that a list of hosts adds at a time. */
export const MAX_NEW_SERVERS = 200;

/** The error for a file past the size limit. */
export const FILE_TOO_LARGE = `The file is too large. The limit is ${MAX_FILE_BYTES / 1_000_000} MB.`;

/** A count with thousands separators: 20,000. */
export function formatCount(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');
}
