/**
 * Names by which the end-to-end stories find parts of the page that have no role and name of their own; one list for
 * page and tests. Put on as `data-test={testIds.diagram}`.
 */
export const testIds = {
  palette: 'palette',
  outline: 'outline',
  diagram: 'diagram',
  drawingArea: 'drawing-area',
  details: 'details',
  inspector: 'inspector',
  findings: 'findings',
  finding: 'finding',
  findingGroup: 'finding-group',
  findingStrip: 'finding-strip',
  findingsBadge: 'findings-badge',
  findingsCount: 'findings-count',
  findingsShown: 'findings-shown',
  explanation: 'explanation',
  fixPreview: 'fix-preview',
  failure: 'failure',
  failureStep: 'failure-step',
  resilience: 'resilience',
  downtime: 'downtime',
  singlePointMark: 'single-point-mark',
  comparisonInput: 'comparison-input',
  dotText: 'dot-text',
  files: 'files',
  fileText: 'file-text',
  fileTree: 'file-tree',
  fileRow: 'file-row',
  fileSearch: 'file-search',
  fileHits: 'file-hits',
  fileChanges: 'file-changes',
  lineOrigin: 'line-origin',
  fileInput: 'file-input',
  fileState: 'file-state',
  saveState: 'save-state',
  banners: 'banners',
  insert: 'insert',
  keptDesigns: 'kept-designs',
  backupInput: 'backup-input',
  printSheet: 'print-sheet',
  start: 'start',
  status: 'status',
  tour: 'tour',
  undo: 'undo',
  redo: 'redo',
  menu: 'menu',
  targets: 'targets',
  gesture: 'gesture',
} as const;

/** The mark of a palette item: `palette-server`. */
export function paletteTestId(itemId: string): string {
  return `palette-${itemId}`;
}

/** The mark of an element's row in the outline: `outline-disk-7f3a`. */
export function outlineTestId(elementId: string): string {
  return `outline-${elementId}`;
}
