import type { ConfigFragment } from '../../bundle/files/configFragment.ts';
import type { DeploymentPart } from '../../bundle/runbook/deployment.ts';
import type { ViewContext } from './kind.ts';

/** What one kind writes for a design in good health. It stands apart from the kind, so that the page need not load it. */
export interface KindGenerator {
  configs(context: ViewContext): readonly ConfigFragment[];
  /** What turns bare hosts into the design: packages, ports, secrets, steps. Printed as runbook and as playbook. */
  deploy(context: ViewContext): DeploymentPart;
}
