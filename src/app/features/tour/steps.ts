import { showEditingPane, showTab } from '../../state/shellState.ts';
import { labelKeys, labelShortcut } from '../../ui/keyLabels.ts';
import { testIds } from '../../ui/testIds.ts';

export interface TourStep {
  readonly title: string;
  readonly text: string;
  /** The test id of the part of the page that the step explains. */
  readonly mark: string;
  /** Makes the explained part of the page visible. */
  show(): void;
}

/** The steps of the tour, in workflow order. */
export const STEPS: readonly TourStep[] = [
  {
    title: 'Build',
    text: 'Click a palette item to add it at the default location, or drag it onto the diagram. The outline below lists the same design and can be edited entirely with the keyboard.',
    mark: testIds.palette,
    show: () => showEditingPane('diagram'),
  },
  {
    title: 'Draw',
    text: 'Graphviz draws the DOT that you export, after every edit. The DOT tab shows its source. To place the boxes yourself, choose Workbench above the diagram.',
    mark: testIds.diagram,
    show: () => showEditingPane('diagram'),
  },
  {
    title: 'Connect',
    text: `To replicate a data disk, drag it onto a disk of another server, or press ${labelKeys('Alt+L')}. Invalid links are rejected with a reason. Right-click or press ${labelKeys('Alt+M')} for more actions.`,
    mark: testIds.diagram,
    show: () => showEditingPane('diagram'),
  },
  {
    title: 'Edit',
    text: 'The inspector shows the properties of the selected element and its likely next steps. The diagram updates with every change, and is exported as you see it.',
    mark: testIds.inspector,
    show: () => showTab('inspector'),
  },
  {
    title: 'Check',
    text: `Findings report risks of data loss or downtime, with a remedy for each. “Explain” shows details and references. You can preview a fix before applying it. Press ${labelShortcut(['F8', 'Alt+J'])} for the next finding.`,
    mark: testIds.findings,
    show: () => showTab('findings'),
  },
  {
    title: 'Simulate',
    text: 'Select a server and simulate its failure. The diagram and the event list show what fails over, what stops, and why.',
    mark: testIds.failure,
    show: () => showTab('failure'),
  },
  {
    title: 'Generate',
    text: 'The configuration for every host is generated as you edit. Enter your own addresses under “Hosts”, then download the bundle. Use “Export” for the diagram and for links. All data stays in this browser.',
    mark: testIds.files,
    show: () => showTab('files'),
  },
];
