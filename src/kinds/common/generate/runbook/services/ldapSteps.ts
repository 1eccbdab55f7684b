import type { RunbookStep, Secret } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import type { Service } from '../../../model/elements/index.ts';
import { ldapInstanceOf } from '../../../model/presets/ldapInstance.ts';
import { listDataCommand } from '../../../model/services/serviceData.ts';
import { serviceUnit } from '../../../model/services/serviceUnits.ts';
import { dataPlaces } from '../serviceData/dataPlaces.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

const PASSWORD = 'ldap_directory_manager';

function directories(index: DesignIndex): readonly Service[] {
  return configuredServices(index).filter(({ role }) => role === 'ldap');
}

/** The Directory Manager password of the instances that the runbook creates. */
export function ldapSecrets(index: DesignIndex): readonly Secret[] {
  return directories(index).map((service) => ({
    name: PASSWORD,
    title: 'Directory Manager password for a new LDAP instance (an existing instance keeps its password)',
    hostIds: candidateServersOf(service),
    origin: { type: 'word', letters: 32 },
    elementIds: [service.id],
  }));
}

/**
 * Creates the 389 Directory Server instance on every host that has none, because its log, lock and run directories are
 * local even when its data fails over. The design has no suffix, so the instance gets no backend (dscreate(8)).
 */
export function ldapSteps(context: ViewContext): readonly RunbookStep[] {
  const { targetOs } = context.index.design;
  const places = dataPlaces(context);
  return directories(context.index).flatMap((service) =>
    candidateServersOf(service).flatMap((hostId): RunbookStep[] => {
      const unit = serviceUnit(service, targetOs);
      const instance = ldapInstanceOf(service);
      const config = quoteShell(`/etc/dirsrv/slapd-${instance}/dse.ldif`);
      const place = places.find((at) => at.service.id === service.id && at.hostId === hostId);
      // On a standby host, the instance is on storage that is not mounted.
      const isMoved = place
        ? [`${listDataCommand(service, targetOs)} |\n  resolve_to_mount ${quoteShell(place.mount.path)}`]
        : [];
      const common = {
        hostIds: [hostId],
        elementIds: [service.id],
        done: [`[ -e ${config} ]`, ...isMoved].join(' ||\n'),
      };
      return [
        {
          ...common,
          phase: 'preflight',
          stage: 'service-instance',
          title: `Check that no other LDAP instance conflicts with ${unit}`,
          requires: `If the host already has an LDAP instance, its name must match the instance name in the design (${instance}). If it has none, the runbook creates one.`,
          run: refuseOthers(unit),
        },
        {
          ...common,
          phase: 'files',
          stage: 'service-instance',
          title: `Create the LDAP instance ${instance}`,
          wants: `To use your own LDAP instance, create it first under the name \`${instance}\`. Otherwise, the script creates one without a suffix and without the Kolab schema.`,
          run: `${refuseOthers(unit)}\n${createInstance(instance)}`,
          check: common.done,
        },
      ];
    }),
  );
}

function refuseOthers(unit: string): string {
  return `for other in /etc/dirsrv/slapd-*/dse.ldif; do
  case $other in *.removed/dse.ldif | *.before-quorate/dse.ldif) continue ;; esac
  [ -e "$other" ] || continue
  other=$(basename "$(dirname "$other")")
  fail "this host has the LDAP instance $other, but the design uses ${unit}. To use the existing instance, enter \${other#slapd-} as the instance name of the LDAP service and generate the bundle again. Otherwise, remove the instance"
done`;
}

/** The answer file contains the password, so it is private and removed on any exit. Its parser reads %% as a percent sign. */
function createInstance(instance: string): string {
  return `password=$(secret ${PASSWORD})
(
  answers=$(mktemp)
  trap 'rm -f "$answers"' EXIT
  printf '%s\\n' '[general]' 'config_version = 2' 'start = False' '[slapd]' 'instance_name = ${instance}' "root_password = \${password//%/%%}" >"$answers"
  dscreate from-file "$answers"
) || fail 'dscreate could not create the instance ${instance}'
say "  the Directory Manager password is in $SECRETS/${PASSWORD}"
say '  when the service is running, add your suffix with dsconf ${instance} backend create'`;
}
