import { readFileSync } from 'node:fs';
import { loadInput, toEngineDesign } from '../../src/api/loadInput.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design, TargetOs } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { Disk, FloatingAddress, Server, Service } from '../../src/kinds/common/index.ts';
import { Lun } from '../../src/kinds/san/index.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import type { Options } from '../support/options.ts';
import { LabError } from '../support/system.ts';

/** Large enough for the data of all five services, and small enough for a quick initial synchronization. */
const DISK_BYTES = 640 * 1024 ** 2;

/** The target systems that the lab can boot, with their Debian release names. */
export const SUITES: Readonly<Partial<Record<TargetOs, string>>> = { 'debian-12': 'bookworm', 'debian-13': 'trixie' };

/** The design as the lab deploys it: with small disks, and with the target OS and the services of the options. */
export function labDesign({
  source,
  os,
  services,
  without = [],
}: Pick<Options, 'source' | 'os' | 'services' | 'without'>): Design {
  const design = without.reduce(withoutServer, openDesign(source));
  const targetOs = (os ?? design.targetOs) as TargetOs;
  if (!Object.hasOwn(SUITES, targetOs)) {
    const choices = Object.keys(SUITES).join(' or --os ');
    throw new LabError(`The lab cannot boot ${targetOs}. To rehearse the design on Debian, use --os ${choices}.`);
  }
  return withSmallDisks({ ...(services ? withServices(design, services) : design), targetOs });
}

function openDesign(source: string): Design {
  const templates = [...engine.templates, ...productionExamples];
  const template = templates.find(({ id }) => id === source);
  if (template) return engine.startFrom(template);
  let content: Uint8Array;
  try {
    content = readFileSync(source);
  } catch (error) {
    const ids = templates.map(({ id }) => id).join(', ');
    throw new LabError(`Cannot read ${source} (${(error as NodeJS.ErrnoException).code}). The templates are: ${ids}.`);
  }
  return toEngineDesign(loadInput(content));
}

function withoutServer(design: Design, name: string): Design {
  const servers = engine.analyze(design).index.all(Server);
  const server = servers.find(({ hostName }) => hostName === name);
  if (server) return engine.remove(design, [server.id]);
  throw new LabError(
    `The design has no server "${name}". Its servers are: ${servers.map(({ hostName }) => hostName).join(', ')}.`,
  );
}

function withSmallDisks(design: Design): Design {
  const { index } = engine.analyze(design);
  return [...index.all(Disk).filter(({ purpose }) => purpose === 'data'), ...index.all(Lun)].reduce(
    (shrunk, { id, size = DISK_BYTES }) => patchElement(shrunk, id, { size: Math.min(size, DISK_BYTES) }),
    design,
  );
}

/** Removes the other services. Their virtual IP addresses follow the first remaining service instead. */
function withServices(design: Design, roles: readonly string[]): Design {
  const { index } = engine.analyze(design);
  const services = index.all(Service);
  const missing = roles.find((role) => !services.some((service) => service.role === role));
  if (missing !== undefined) {
    const known = [...new Set(services.map(({ role }) => role))].join(', ');
    throw new LabError(`The design has no service "${missing}". Its services are: ${known || 'none'}.`);
  }
  const removedIds = services.filter(({ role }) => !roles.includes(role)).map(({ id }) => id);
  const followsId = services.find(({ role }) => roles.includes(role))?.id;
  const moved = index
    .all(FloatingAddress)
    .filter((address) => removedIds.includes(address.followsId ?? ''))
    .reduce((changed, { id }) => patchElement(changed, id, { followsId }), design);
  return engine.remove(moved, removedIds);
}
