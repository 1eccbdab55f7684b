import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { KOLAB_PARTNERS } from '../../model/presets/kolabPresets.ts';
import { staysWith } from '../../model/services/staysWith.ts';

export const rule = defineRule({
  id: 'common/kolab-daemon-apart',
  title: 'Kolab daemon does not move with its service',
  severity: 'warning',
  remedy: 'Give the service and its daemons the same servers, and data directories on the same mount.',
  sources: [{ title: 'pykolab, configuration templates for Cyrus, Guam and Postfix' }],
  appliesTo: [Service],
  check(service, { index }) {
    const servers = candidateServersOf(service);
    // kolabd connects to IMAP over the network.
    const apart = KOLAB_PARTNERS.filter(({ daemon, role }) => role === service.role && daemon !== 'kolabd').flatMap(
      ({ daemon }) => {
        const near = index
          .all(Service)
          .filter((one) => one.role === daemon && candidateServersOf(one).some((id) => servers.includes(id)));
        return near.some((one) => staysWith(service, one, index)) ? [] : near;
      },
    );
    if (apart.length === 0) return [];
    return [
      {
        message: `${service.name} needs ${formatNames(apart)} on its own server, but can run on another one.`,
        related: apart.map(({ id }) => id),
      },
    ];
  },
});
