/**
 * The ids by which end-to-end tests find parts of the page that have no role and name. The page and the tests share this list.
 * Usage: `data-test={testIds.diagram}`.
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
  outages: 'outages',
  resilience: 'resilience',
  downtime: 'downtime',
  singlePointMark: 'single-point-mark',
  changeMark: 'change-mark',
  hostsInput: 'hosts-input',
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
  lookInput: 'look-input',
  start: 'start',
  status: 'status',
  tour: 'tour',
  undo: 'undo',
  redo: 'redo',
  menu: 'menu',
  targets: 'targets',
  gesture: 'gesture',
} as const;

/** The test id of a palette item: `palette-server`. */
export function paletteTestId(itemId: string): string {
  return `palette-${itemId}`;
}

/** The test id of an element's row in the outline: `outline-disk-7f3a`. */
export function outlineTestId(elementId: string): string {
  return `outline-${elementId}`;
}
