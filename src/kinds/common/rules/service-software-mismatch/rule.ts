import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { findConflictingService } from '../../model/findConflictingService.ts';
import { presetOf, SERVICE_ROLES } from '../../model/presets/servicePresets.ts';
import { workloadOf } from '../../model/presets/workload.ts';

/** Common software that has no preset. */
const OTHER = /\b(redis|mongodb|oracle|openldap|exim|sendmail|tomcat|rabbitmq)/i;

export const rule = defineRule({
  id: 'common/service-software-mismatch',
  title: 'Service name or path suggests other software',
  severity: 'warning',
  remedy: 'Select the intended software, enter its systemd unit or OCF agent, or change the name or data directory.',
  sources: [{ title: 'Pacemaker Explained, systemd resources' }],
  appliesTo: [Service],
  check(service, { index }) {
    const { pattern, software, dataPath } = presetOf(service);
    const { daemon, agent } = workloadOf(service, index.design.targetOs);
    if (!pattern || agent !== undefined || service.unit !== undefined || pattern.test(service.name)) return [];
    // The leading part of a path may be a mount point that is named after another service.
    const isOwnPath =
      pattern.test(service.dataPath) || service.dataPath.split('/').at(-1)?.startsWith(dataPath.inMount);
    const clues = [
      { what: 'name', text: service.name },
      ...(isOwnPath ? [] : [{ what: 'data directory', text: service.dataPath }]),
    ];
    for (const { what, text } of clues) {
      const role = SERVICE_ROLES.find((other) => presetOf({ role: other }).pattern?.test(text));
      const suggested = role ? presetOf({ role }).software : OTHER.exec(text)?.[0];
      if (suggested === undefined) continue;
      const message = `The ${what} of ${service.name} suggests ${suggested}, but the bundle installs and starts ${software} (${daemon}).`;
      const changed = role && { role, instanceName: undefined };
      if (!changed || service.dataPath === '') return [{ message }];
      const hasRival = candidateServersOf(service).some((id) =>
        findConflictingService({ ...service, ...changed }, id, index),
      );
      if (hasRival) return [{ message }];
      const label = `Run ${service.name} with ${suggested}`;
      return [{ message, fix: { label, edit: (design) => patchElement(design, service.id, changed) } }];
    }
    return [];
  },
});
