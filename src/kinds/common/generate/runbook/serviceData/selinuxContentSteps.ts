import type { PackageNeed, RunbookStep } from '#bundle/runbook/deployment.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { mountLabels } from '../../../model/services/dataLabels.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { presetOf } from '../../../model/presets/servicePresets.ts';
import { TARGET_SYSTEMS } from '../../../model/system/targetSystems.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { dataPlaces, type DataPlace } from './dataPlaces.ts';
import { selinuxBooleanSteps } from '../servers/selinuxBoolean.ts';
import { writeOnce } from './writeOnce.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

type Part = Omit<RunbookStep, 'hostIds' | 'elementIds'>;

/** What SELinux requires besides the labels of moved directories: access to files that are directly in a data directory, and to ports. */
export function selinuxContentSteps(context: ViewContext): readonly RunbookStep[] {
  const { index } = context;
  if (!TARGET_SYSTEMS[index.design.targetOs].hasSelinux) return [];
  return [
    ...dataPlaces(context).flatMap((at) =>
      contentParts(at, context).map((part) => ({
        ...part,
        hostIds: [at.hostId],
        elementIds: [at.service.id, at.mount.id],
      })),
    ),
    ...configuredServices(index).flatMap((service) =>
      (presetOf(service).selinuxBooleans ?? [])
        .flatMap(selinuxBooleanSteps)
        .map((part) => ({ ...part, hostIds: candidateServersOf(service), elementIds: [service.id] })),
    ),
  ];
}

/** The package with semanage(8). */
export function selinuxContentPackages(context: ViewContext): readonly PackageNeed[] {
  if (!TARGET_SYSTEMS[context.index.design.targetOs].hasSelinux) return [];
  return dataPlaces(context)
    .filter(({ service, mount }) => presetOf(service).selinuxContent && mountLabels(mount, context.paths) === 'files')
    .map(({ hostId, service }) => ({
      hostIds: [hostId],
      packages: ['policycoreutils-python-utils'],
      elementIds: [service.id],
    }));
}

function contentParts(at: DataPlace, context: ViewContext): readonly Part[] {
  const by = mountLabels(at.mount, context.paths);
  if (by === 'administrator') return [];
  const { label, directories } = workloadOf(at.service, context.index.design.targetOs);
  const { selinuxContent } = presetOf(at.service);
  if (!selinuxContent) return directories.length === 0 ? [manualPart(at, label)] : [];
  return by === 'files' ? labelParts(at, selinuxContent.type, context) : selinuxBooleanSteps(selinuxContent[by]);
}

function manualPart({ service }: DataPlace, label: string): Part {
  const text = `If SELinux confines ${label}, give ${service.dataPath} a label that it may use, with semanage fcontext and restorecon or with the mount option context`;
  return {
    phase: 'files',
    stage: 'selinux',
    title: `Check whether ${label} needs an SELinux label`,
    wants: 'If SELinux confines a service that has no directories to move, label its data directory.',
    run: `! selinuxenabled || caution ${quoteShell(text)}`,
  };
}

function labelParts(at: DataPlace, type: string, context: ViewContext): readonly Part[] {
  const { dataPath } = at.service;
  const directory = quoteShell(dataPath);
  const mount = quoteShell(at.mount.path);
  // semanage takes a regular expression. `.` and `+` are the only special characters that a plain path can contain.
  const pattern = quoteShell(`${dataPath.replaceAll(/[.+]/g, '\\$&')}(/.*)?`);
  const label = writeOnce(at, context, {
    stage: 'copy-data',
    title: `Label ${dataPath} for SELinux`,
    marker: `labeled${dataPath.replaceAll(/\W/g, '_')}`,
    run: `label_content ${mount} ${directory}`,
  });
  return [
    {
      phase: 'files',
      stage: 'selinux',
      title: `Define the SELinux type ${type} for ${dataPath}`,
      done: `! selinuxenabled || has_content_type ${directory}`,
      run: `semanage fcontext -a -t ${type} ${pattern} ||\n  fail 'cannot add the SELinux rule. Check semanage fcontext -l -C for a conflicting rule'`,
    },
    // Runs after the service's directories are copied, because copying relabels their parent directories.
    ...(at.isHome ? [{ ...label, rank: 1 }] : []),
    {
      phase: 'verify',
      stage: 'selinux',
      title: `Check that ${dataPath} has the SELinux type ${type}`,
      run: `check_content ${mount} ${directory} ${type}`,
    },
  ];
}
