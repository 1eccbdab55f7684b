import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { quoteShell } from '#formats/shell.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { Service } from '../../../model/elements/index.ts';
import { KOLAB_PARTNERS, KOLAB_PRESETS, packagedUnits, type KolabDaemon } from '../../../model/presets/kolabPresets.ts';
import { presetOf, type Role } from '../../../model/presets/servicePresets.ts';
import { staysWith } from '../../../model/services/staysWith.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { addressesFor } from '../../connections.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

export const KOLAB_CONF = '/etc/kolab/kolab.conf';

/** The services that read kolab.conf, and the settings in it that name the host of a service. All default to localhost. */
const SETTINGS: readonly Setting[] = [
  { role: 'ldap', name: 'ldap_uri', readers: ['imap', 'smtp', 'web'] },
  { role: 'imap', name: 'uri', readers: ['web'] },
  { role: 'database', name: 'sql_uri', readers: ['web'] },
];

interface Setting {
  readonly role: Role;
  readonly name: string;
  readonly readers: readonly Role[];
}

/** The checks for hosts on which the administrator has installed Kolab. */
export function kolabSteps(index: DesignIndex): readonly RunbookStep[] {
  return [...installedSteps(index), ...unmanagedSteps(index), ...SETTINGS.flatMap((one) => addressSteps(one, index))];
}

/** True if the design has the two services that every Kolab installation has. */
export function mayBeKolab(index: DesignIndex): boolean {
  const roles = index.all(Service).map(({ role }) => role);
  return roles.includes('ldap') && roles.includes('imap');
}

function installedSteps(index: DesignIndex): readonly RunbookStep[] {
  return configuredServices(index).flatMap((service): RunbookStep[] => {
    const { daemon, agent, packages } = workloadOf(service, index.design.targetOs);
    if (!presetOf(service).isKolabDaemon || agent !== undefined || packages.length > 0) return [];
    const rename = 'If its unit has another name, such as kolab-server for kolabd, enter that in the design';
    return [
      {
        phase: 'preflight',
        stage: 'service-instance',
        title: `Check that ${daemon} is installed`,
        requires:
          'Install Kolab and run setup-kolab. The runbook does not install it, and was never tested with its packages.',
        hostIds: candidateServersOf(service),
        run: `systemctl cat ${daemon} >/dev/null 2>&1 ||
  fail 'the unit ${daemon} is not installed, and the runbook does not install Kolab. ${rename}'`,
        elementIds: [service.id],
      },
    ];
  });
}

const CONSEQUENCES: Readonly<Record<KolabDaemon, string>> = {
  'kolab-saslauthd': 'Logins fail unnoticed if it stops',
  guam: 'IMAP is unreachable in a healthy cluster if it stops',
  wallace: 'Accepted mail in its spool stays on a failed host',
  kolabd: 'It also runs on a standby host, and its state does not fail over',
};

/** Names each daemon that is installed beside a failover service, but that the design does not run on this host. */
function unmanagedSteps(index: DesignIndex): readonly RunbookStep[] {
  const services = index.all(Service);
  const partners = services.filter(
    ({ role, standbyIds }) => standbyIds.length > 0 && KOLAB_PARTNERS.some((pair) => pair.role === role),
  );
  const unitsOn = (hostId: ElementId): readonly string[] =>
    services
      .filter((service) => candidateServersOf(service).includes(hostId))
      .flatMap((service) => workloadOf(service, index.design.targetOs).unit ?? []);
  return [...new Set(partners.flatMap(candidateServersOf))].flatMap((hostId): RunbookStep[] => {
    const units = unitsOn(hostId);
    const lines = (Object.keys(KOLAB_PRESETS) as KolabDaemon[])
      .filter((daemon) => !units.some((unit) => KOLAB_PRESETS[daemon].pattern.test(unit)))
      .map((daemon) => `need_absent ${quoteShell(CONSEQUENCES[daemon])} ${packagedUnits(daemon).join(' ')}`);
    if (lines.length === 0) return [];
    return [
      {
        phase: 'preflight',
        stage: 'kolab',
        title: 'Check for Kolab daemons that the design does not manage',
        requires: 'If Kolab is installed, add its daemons to the design. The preflight only warns about them.',
        hostIds: [hostId],
        run: lines.join('\n'),
        elementIds: partners.filter((one) => candidateServersOf(one).includes(hostId)).map(({ id }) => id),
      },
    ];
  });
}

/** Names the address of a service for the readers that can run on another host, and warns if Kolab still uses localhost. */
function addressSteps({ role, name, readers }: Setting, index: DesignIndex): readonly RunbookStep[] {
  if (!mayBeKolab(index)) return [];
  const services = index.all(Service);
  const targets = services.filter((service) => service.role === role);
  return services
    .filter((reader) => readers.includes(reader.role) && !targets.some((one) => staysWith(reader, one, index)))
    .flatMap((reader): RunbookStep[] => {
      const ips = [...new Set(targets.flatMap((target) => addressesFor(reader, target, index)))].filter(isIpAddress);
      if (ips.length === 0) return [];
      const [label, where] = [presetOf({ role }).name, ips.join(' or ')];
      const setting = role === 'imap' ? 'uri of [cyrus-imap]' : name;
      return [
        {
          phase: 'clients',
          stage: 'kolab',
          title: `Check that Kolab reaches ${label} at ${where}`,
          wants: `${label} can run on another host than its clients. Configure them with ${where} instead of localhost (Kolab: \`${setting}\` in \`${KOLAB_CONF}\`).`,
          hostIds: candidateServersOf(reader),
          run: String.raw`! grep -qsE '^${name} *[=:].*[/@](localhost|127\.0\.0\.1)([:/ ]|$)' ${KOLAB_CONF} ||
  need_consent localhost '${setting} in ${KOLAB_CONF} names localhost, but ${label} can run on another host. Use ${where} there, and in the other configuration files that name it'`,
          elementIds: [reader.id, ...targets.map(({ id }) => id)],
        },
      ];
    });
}
