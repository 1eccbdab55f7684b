import type { PackageNeed, RunbookStep } from '#bundle/runbook/deployment.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { dataLabels, labelContext } from '../../../model/services/dataLabels.ts';
import { isBelow } from '../../../model/storage/dataMount.ts';
import { packagedDirectories } from '../../../model/services/serviceData.ts';
import { daemonUnit } from '../../../model/services/serviceUnits.ts';
import { TARGET_SYSTEMS } from '../../../model/system/targetSystems.ts';
import { boundDirectories } from './bindSteps.ts';
import { movedDataPlaces, type DataPlace } from './dataPlaces.ts';
import { selinuxBooleanSteps } from '../servers/selinuxBoolean.ts';

type Part = Omit<RunbookStep, 'hostIds' | 'elementIds'>;

/** The labels and booleans with which confined services can use their data. The steps do nothing if SELinux is disabled. */
export function selinuxSteps(context: ViewContext): readonly RunbookStep[] {
  return confinedPlaces(context).flatMap((at) =>
    partsOf(at, context).map((part) => ({ ...part, hostIds: [at.hostId], elementIds: [at.service.id, at.mount.id] })),
  );
}

/** The package with semanage(8). */
export function selinuxPackages(context: ViewContext): readonly PackageNeed[] {
  return confinedPlaces(context)
    .filter(({ service, mount }) => dataLabels(service, mount, context.paths).by === 'files')
    .map(({ hostId, service }) => ({
      hostIds: [hostId],
      packages: ['policycoreutils-python-utils'],
      elementIds: [service.id],
    }));
}

function confinedPlaces(context: ViewContext): readonly DataPlace[] {
  return TARGET_SYSTEMS[context.index.design.targetOs].hasSelinux ? movedDataPlaces(context) : [];
}

function partsOf(at: DataPlace, context: ViewContext): readonly Part[] {
  const { service, mount } = at;
  const { targetOs } = context.index.design;
  const unit = daemonUnit(service, targetOs);
  const bound = boundDirectories(at, context);
  const directories = packagedDirectories(service, targetOs);
  const labels = dataLabels(service, mount, context.paths);
  // Without this boolean, SELinux forbids mounting over a directory that has a service's label (selinux-policy, mount.te).
  const mounting = bound.length === 0 ? [] : selinuxBooleanSteps('mount_anyfile');
  switch (labels.by) {
    case 'files': {
      const rules = bound.length === 0 ? [] : [rulesPart(unit, bound)];
      return [...mounting, ...rules, labelCheck(unit, directories, 'Run restorecon -R $directory')];
    }
    case 'context': {
      const direct = directories.find((directory) => isBelow(directory, mount.path));
      if (direct === undefined) {
        return [...mounting, labelCheck(unit, directories, 'Check its context option in findmnt $directory')];
      }
      const remedy = `Add the mount option ${labelContext(direct)} to ${mount.path} in the design`;
      return [...mounting, refusal(unit, `${mount.path} stores no SELinux labels`, remedy)];
    }
    case 'boolean':
      return [...mounting, ...selinuxBooleanSteps(labels.name)];
    case 'administrator':
      return mounting;
    case 'nothing': {
      const cause = `its queue needs several SELinux labels, and ${mount.path} stores none`;
      return [...mounting, refusal(unit, cause, `Move the data directory of ${unit} to a block device in the design`)];
    }
  }
}

function refusal(unit: string, cause: string, remedy: string): Part {
  const text = `${unit} cannot use its data while SELinux is enforcing, because ${cause}. ${remedy}, or set SELinux to permissive`;
  return {
    phase: 'preflight',
    stage: 'selinux',
    title: `Check that SELinux allows ${unit} to use its data`,
    requires: `${text}.`,
    run: `[ "$(getenforce 2>/dev/null)" != Enforcing ] ||\n  fail ${quoteShell(text)}`,
  };
}

function rulesPart(unit: string, bound: readonly string[]): Part {
  const words = bound.map(quoteShell).join(' ');
  return {
    phase: 'files',
    stage: 'selinux',
    title: `Define the SELinux labels for the data of ${unit}`,
    done: `! selinuxenabled || has_fcontext_equivalence ${words}`,
    run: `add_fcontext_equivalence ${words}`,
  };
}

/** Checks the SELinux labels of the directories. Only the host that runs the service has its data mounted. */
function labelCheck(unit: string, directories: readonly string[], remedy: string): Part {
  return {
    phase: 'verify',
    stage: 'selinux',
    title: `Check the SELinux labels of the data of ${unit}`,
    run: `directories=(${directories.map(quoteShell).join(' ')})
for directory in "\${directories[@]}"; do
  ! systemctl is-active --quiet ${unit} || has_label "$directory" ||
    fail "$directory does not have the SELinux label that ${unit} needs. ${remedy}"
done`,
  };
}
