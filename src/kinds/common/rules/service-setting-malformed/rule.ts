import type { DesignIndex } from '#core/model/designIndex.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, isBelow } from '../../model/storage/dataMount.ts';
import { Mount, Service } from '../../model/elements/index.ts';
import { serviceTexts } from '../../model/services/serviceTexts.ts';

export const rule = defineRule({
  id: 'common/service-setting-malformed',
  title: 'Invalid unit, agent or other service setting',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'A custom service needs a systemd unit or an OCF agent. Correct an invalid value, or clear it to use the default.',
  sources: [{ title: 'systemd.unit(5)' }, { title: 'Pacemaker Explained, resource standards' }],
  appliesTo: [Service],
  check(service, { index }) {
    // The LDAP instance name has its own rule.
    const malformed = serviceTexts(service, index.design.targetOs)
      .filter(({ field }) => field !== 'instanceName' || service.role !== 'ldap')
      .flatMap((text) => reportMalformed({ ...text, owner: service, index }));
    const immovable = (service.directories ?? []).filter(isPlainPath).flatMap((directory) => {
      const why = whyImmovable(directory, service, index);
      return why === undefined ? [] : [{ message: `${service.name} cannot move ${directory}, because it ${why}.` }];
    });
    return [...malformed, ...immovable];
  },
});

/** System directories, which the host needs even while the storage is mounted on another host (file-hierarchy(7)). */
const SYSTEM =
  /^\/((bin|boot|dev|lib|lib64|proc|run|sbin|sys)(\/.*)?|etc|root|tmp|usr(\/(s?bin|lib(64)?|share))?|var(\/(lib|log|run|tmp))?)$/;

function whyImmovable(directory: string, service: Service, index: DesignIndex): string | undefined {
  const path = directory.replace(/\/+$/, '');
  if (path === '') return undefined;
  if (SYSTEM.test(path)) return 'is a system directory';
  const isInside = (other: string): boolean => isBelow(other, path) && !isBelow(path, other);
  if (isInside(service.dataPath)) return `contains the data directory ${service.dataPath}`;
  const serverIds = candidateServersOf(service);
  const mount = index
    .all(Mount)
    .find((one) => isInside(one.path) && candidateServersOf(one).some((id) => serverIds.includes(id)));
  return mount && `contains the mount ${mount.path}`;
}
