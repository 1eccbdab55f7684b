import { PHASES } from '../../src/bundle/runbook/phases.ts';
import type { Options } from '../support/options.ts';
import { injectFaults } from './faults.ts';
import { deployWithPlaybook } from './playbook.ts';
import { rerunRunbook } from './rerun.ts';
import { phasesOf, runPhase } from './runbook.ts';
import type { Stage } from './stage.ts';

/** The stages of a run, after the guests have booted. */
export function stagesOf({ ansible, rerun, runFolder }: Options): readonly Stage[] {
  const scripts = phasesOf(runFolder).map((phase): Stage => ({
    name: PHASES[phase].file,
    run: (lab) => runPhase(lab, phase),
  }));
  return [
    ...(ansible ? [{ name: 'Ansible playbook', run: deployWithPlaybook }] : scripts),
    ...(rerun ? [{ name: 'Second run of the runbook', run: rerunRunbook }] : []),
    { name: 'Faults', run: injectFaults },
    { name: `${PHASES.verify.file} after the faults`, run: (lab) => runPhase(lab, 'verify') },
  ];
}
