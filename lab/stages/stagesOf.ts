import { PHASES } from '../../src/bundle/runbook/phases.ts';
import type { Options } from '../options.ts';
import { injectFaults } from './faults.ts';
import { deployWithPlaybook } from './playbook.ts';
import { rerunRunbook } from './rerun.ts';
import { phasesOf, runPhase } from './runbook.ts';
import type { Lab, Stage } from './stage.ts';

/** The stages of a run, after the guests have booted. */
export function stagesOf({ ansible, rerun, runFolder }: Options): readonly Stage[] {
  const script = (name: string, run: (lab: Lab) => Promise<void>): Stage => ({
    name,
    run: (lab) => run(lab).then(() => []),
  });
  return [
    ...(ansible
      ? [script('Ansible playbook', deployWithPlaybook)]
      : phasesOf(runFolder).map((phase) => script(PHASES[phase].file, (lab) => runPhase(lab, phase)))),
    ...(rerun ? [{ name: 'Second run of the runbook', run: rerunRunbook }] : []),
    { name: 'Faults', run: injectFaults },
    script(`${PHASES.verify.file} after the faults`, (lab) => runPhase(lab, 'verify')),
  ];
}
