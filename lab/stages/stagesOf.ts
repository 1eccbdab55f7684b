import { PHASES } from '../../src/bundle/runbook/phases.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { changedDesign, CHANGES } from '../plan/changes.ts';
import { planLab, type LabPlan } from '../plan/planLab.ts';
import { planUpdates } from '../plan/updatePlan.ts';
import type { FaultName } from '../support/faultNames.ts';
import type { Options } from '../support/options.ts';
import { applyChange, type Written } from './applyChange.ts';
import { checkClosedPorts } from './closedPorts.ts';
import { faultEvents, serverEvents, updateEvent } from './faults.ts';
import { deployWithPlaybook } from './playbook.ts';
import { playEvents, type NextEvent } from './playEvents.ts';
import { lostCheck } from './recordWriter.ts';
import { checkOutdated, replaceBundle } from './replaceBundle.ts';
import { checkDryRun, rerunRunbook } from './rerun.ts';
import { phasesOf, runPhase } from './runbook.ts';
import { configureServices, storeData } from './serviceData.ts';
import type { Check, Lab, Stage } from './stage.ts';
import { switchOver } from './switchover.ts';
import { loseSite } from './loseSite.ts';

/** The stages of a run, after the guests have booted. */
export function stagesOf(options: Options, { switchover, analysis }: LabPlan): readonly Stage[] {
  const { ansible, changes, rerun, update, runFolder } = options;
  const written: Written[] = [];
  const recheck = (): Promise<readonly Check[]> =>
    Promise.all(written.map(({ writer, change }) => lostCheck(writer, ` from the change "${change}"`)));
  const changed = planLab(changedDesign(analysis.design, changes));
  const scripts = phasesOf(runFolder).map((phase): Stage => ({
    name: PHASES[phase].file,
    run: async (lab, report) => {
      if (options.dryRuns) await checkDryRun(lab, phase, report);
      await runPhase(lab, phase);
    },
  }));
  const configure: Stage = {
    name: 'Configuration of the added services',
    run: (lab) => configureServices({ ...lab, plan: changed }),
  };
  const later: readonly Stage[] = [
    ...(switchover
      ? [{ name: 'Switchover', run: (lab, report) => switchOver(lab, switchover, update, report) } satisfies Stage]
      : eventStages(options, changed, recheck)),
    { name: `${PHASES.verify.file} after the faults`, run: (lab) => runPhase(lab, 'verify') },
    { name: 'Closed ports after the faults', run: checkClosedPorts },
  ];
  // A resumed run starts with the old bundle again, at any of these stages.
  let replaced: Promise<void> | undefined;
  const withNewBundle = (stage: Stage): Stage => ({
    name: stage.name,
    run: async (lab, report) => {
      await (replaced ??= replaceBundle({ ...lab, plan: changed }));
      await stage.run(lab, report);
    },
  });
  return [
    ...(ansible ? [{ name: 'Ansible playbook', run: deployWithPlaybook }] : scripts),
    { name: 'Closed ports', run: checkClosedPorts },
    ...(rerun ? [{ name: 'Second run of the runbook', run: rerunRunbook }] : []),
    ...changes.map((name, at): Stage => ({
      name: CHANGES[name].title,
      run: (lab, report) => applyChange(lab, { name, earlier: changes.slice(0, at), written }, report),
    })),
    ...(changes.some((name) => /^(?:service|node|mount)$/.test(name)) ? [configure] : []),
    ...(changes.some((name) => name !== 'node')
      ? [{ name: 'Verification with the old bundle', run: checkOutdated }]
      : []),
    ...(changes.length > 0 ? later.map(withNewBundle) : later),
  ];
}

/** The name of the stage that injects a fault. */
export function faultStageName(name: FaultName): string {
  return `Fault: ${name}`;
}

/** The prefix of the stages that update a host. */
export const UPDATE_STAGE = 'Update of ';

/** One stage for each updated host and for each fault, so that a run can resume between them. */
function eventStages(
  { update, faults }: Options,
  plan: LabPlan,
  recheck: () => Promise<readonly Check[]>,
): readonly Stage[] {
  const stage = (name: string, eventsOf: (lab: Lab) => readonly NextEvent[]): Stage => ({
    name,
    run: async (deployed, report) => {
      const lab = { ...deployed, plan };
      const events = eventsOf(lab);
      if (events.length === 0) return;
      await storeData(lab, `before stage ${lab.history.stored.length + 1}`);
      await playEvents(lab, events, recheck, report);
    },
  });
  const updates = (update ? planUpdates(plan) : []).map((own) =>
    stage(UPDATE_STAGE + plan.guests.find(({ id }) => id === own.serverId)?.hostName, (lab) => [
      (before) => updateEvent(lab, own, before),
    ]),
  );
  const injected = [...new Set(faults)];
  const stagesFor = (name: FaultName): readonly Stage[] =>
    name === 'stop' || name === 'kill'
      ? plan.analysis.index
          .all(Server)
          .map((server) =>
            stage(`${faultStageName(name)} ${server.hostName}`, (lab) => serverEvents(lab, name, server)),
          )
      : name === 'site'
        ? [{ name: faultStageName(name), run: loseSite }]
        : [stage(faultStageName(name), (lab) => faultEvents(lab, name))];
  return [...updates, ...injected.flatMap(stagesFor)];
}
