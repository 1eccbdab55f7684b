import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, isBelow, mountContaining } from '../../../model/storage/dataMount.ts';
import type { Service } from '../../../model/elements/index.ts';
import { presetOf } from '../../../model/presets/servicePresets.ts';
import { servicesIn } from '../../../model/services/servicesOn.ts';
import { resourceAgentOf, workloadOf, type Workload } from '../../../model/presets/workload.ts';
import { dataPlaces, type DataPlace } from '../serviceData/dataPlaces.ts';
import { writeOnce } from '../serviceData/writeOnce.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

type Part = Omit<RunbookStep, 'hostIds' | 'elementIds'>;

/** Checks that the unit or agent of each service is usable on its hosts, and creates data that no package provides. */
export function workloadSteps(context: ViewContext): readonly RunbookStep[] {
  const { index } = context;
  const places = dataPlaces(context);
  return configuredServices(index).flatMap((service) => {
    const workload = workloadOf(service, index.design.targetOs);
    return candidateServersOf(service).flatMap((hostId) => {
      const place = places.find((at) => at.service.id === service.id && at.hostId === hostId);
      const parts = [
        ...requiredFileParts(service, workload, hostId, context),
        ...installedParts(service, workload),
        ...initializeParts(workload, place, context),
        ...(place?.isHome && workload.directories.length === 0 ? [directoryPart(workload, place, context)] : []),
      ];
      return parts.map((part) => ({ ...part, hostIds: [hostId], elementIds: [service.id] }));
    });
  });
}

/** Checks that the files that a service requires exist, except those on a mount of the design, which cannot exist before the deployment. */
function requiredFileParts(
  service: Service,
  { label, parameters }: Workload,
  hostId: ElementId,
  { index }: ViewContext,
): readonly Part[] {
  const { requiredFile } = presetOf(service);
  const path = requiredFile && parameters[requiredFile.parameter];
  if (!requiredFile || path === undefined || mountContaining(path, hostId, index)) return [];
  const remedy = `Copy the ${requiredFile.what} of ${label} to ${singleLine(path)} on every host that can run it`;
  return [
    {
      phase: 'preflight',
      stage: 'service-instance',
      title: `Check that the ${requiredFile.what} of ${label} exists`,
      requires: `${remedy}.`,
      run: `[ -r ${quoteShell(path)} ] || fail ${quoteShell(remedy)}`,
    },
  ];
}

/** Checks on the host that the unit, the agent and its parameters exist. Pacemaker would ignore an unknown parameter. */
function installedParts(service: Service, workload: Workload): readonly Part[] {
  const { label, daemon, agent, parameters } = workload;
  const { manualSetup } = presetOf(service);
  if (agent === undefined && service.unit === undefined && manualSetup === undefined) return [];
  const common = {
    phase: 'files',
    stage: 'service-installed',
    ...(manualSetup === undefined ? {} : { wants: manualSetup }),
  } as const;
  if (agent === undefined) {
    const run = `systemctl cat ${daemon} >/dev/null || fail 'the unit ${daemon} is not installed'`;
    return [{ ...common, title: `Check that ${daemon} is installed`, run }];
  }
  const { provider, type } = resourceAgentOf(workload);
  const names = Object.keys(parameters).filter((name) => !GENERIC_PARAMETER.test(name));
  const read = `OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/${provider}/${type} meta-data`;
  const missing = `fail 'the agent ${agent} is not installed'`;
  const lines = [
    names.length === 0 ? `${read} >/dev/null ||\n  ${missing}` : `metadata=$(${read}) ||\n  ${missing}`,
    ...names.map(
      (name) =>
        `grep -E "<parameter [^>]*name=.${name}[\\"']" <<<"$metadata" >/dev/null ||\n  fail '${agent} has no parameter ${name}. Correct it in the design'`,
    ),
  ];
  return [{ ...common, title: `Check the agent and the parameters of ${label}`, run: lines.join('\n') }];
}

/** Parameters that ocf-shellfuncs handles for every agent. */
const GENERIC_PARAMETER = /^(trace_|OCF_)/;

/** Steps that initialize a service's data: once after mounting if it is directly on the mount, otherwise locally before it is moved. */
function initializeParts(workload: Workload, place: DataPlace | undefined, context: ViewContext): readonly Part[] {
  const { label, daemon = label, initialize, directories } = workload;
  const [directory] = directories;
  if (!initialize || directory === undefined) return [];
  const title = `Initialize the data of ${daemon}`;
  const exists = `[ -e ${initialize.marker} ]`;
  if (!place || !isBelow(initialize.marker, place.mount.path)) {
    const done = `${exists} || [ -e ${directory}.before-quorate ]`;
    return [{ phase: 'files', stage: 'service-instance', title, done, run: initialize.run }];
  }
  return place.isHome ? [createData(place, context, { title, isDone: exists, run: initialize.run })] : [];
}

/** Creates the data directory. Without a data owner in the design, every mail user must be able to create a directory in it, as in /tmp. */
function directoryPart({ label, user }: Workload, place: DataPlace, context: ViewContext): Part {
  const { dataPath } = place.service;
  const mode = user === 'root' && presetOf(place.service).writesAsLoginUser ? '1777' : '755';
  const directory = quoteShell(dataPath);
  const create = `(umask 022 && install -d -o ${user} -m ${mode} ${directory})`;
  // A new filesystem's root directory already exists and is owned by root. Keep that owner if other services store data there too.
  const isOwnRoot = dataPath === place.mount.path && servicesIn(place.mount, context.index).length === 1;
  const denied = quoteShell(`cannot change ${dataPath}. Make it writable for ${label} on the storage system`);
  return createData(place, context, {
    title: `Create the data directory ${dataPath} of ${label}`,
    isDone: isOwnRoot ? `holds_data ${directory}` : `[ -d ${directory} ]`,
    run: isOwnRoot ? `${create} ||\n  as_user ${user} test -w ${directory} ||\n  fail ${denied}` : create,
  });
}

function createData(
  place: DataPlace,
  context: ViewContext,
  { title, isDone, run }: { readonly title: string; readonly isDone: string; readonly run: string },
): Part {
  return writeOnce(place, context, {
    stage: 'create-data',
    title,
    marker: `created${place.service.dataPath.replaceAll(/\W/g, '_')}`,
    run: `if ! ${isDone}; then\n  ${run.replaceAll('\n', '\n  ')}\nfi`,
  });
}
