import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import type { TargetOs } from '../../../../core/model/design.ts';
import { isIpAddress } from '../../../../core/network/isIpAddress.ts';
import type { ViewContext } from '../../../contract/kind.ts';
import { candidateServersOf } from '../../model/dataMount.ts';
import type { Service } from '../../model/elements/index.ts';
import { daemonUnit, serviceUnit } from '../../model/serviceUnits.ts';
import { systemFamily } from '../../model/targetSystems.ts';
import { serviceEndpoints } from '../../simulation/serviceEndpoints.ts';
import { servicePorts } from './ports.ts';

type Scope = Pick<RunbookStep, 'hostIds' | 'elementIds'>;

/** The setting that decides on which addresses each service listens. */
const SETTINGS: Readonly<Record<Service['role'], string>> = {
  ldap: 'nsslapd-listenhost',
  imap: 'the listen options in /etc/cyrus.conf',
  smtp: 'inet_interfaces',
  web: 'the Listen directives',
  database: 'bind-address',
};

/** Makes services listen on the addresses at which the design has clients reach them, and probes those addresses. */
export function listenerSteps(context: ViewContext): readonly RunbookStep[] {
  const { targetOs } = context.index.design;
  return serviceEndpoints(context)
    .filter(({ address }) => isIpAddress(address.ip))
    .flatMap(({ service, address }) => {
      const hostIds = candidateServersOf(service);
      const elementIds = [service.id, address.id];
      const probedOn = 'serverId' in address ? [address.serverId] : hostIds;
      return [
        ...bindSteps(service.role, targetOs, { hostIds, elementIds }),
        probeStep(service, address.ip, targetOs, { hostIds: probedOn, elementIds }),
      ];
    });
}

/**
 * Some packages configure MariaDB and Postfix for the loopback address only. Opening them needs confirmation, because on a
 * running deployment the restriction may be deliberate. Any other address is the administrator's choice and stays.
 */
function bindSteps(role: Service['role'], targetOs: TargetOs, scope: Scope): readonly RunbookStep[] {
  if (role !== 'database' && role !== 'smtp') return [];
  const unit = serviceUnit({ role }, targetOs);
  const folder = systemFamily(targetOs) === 'debian' ? '/etc/mysql/mariadb.conf.d' : '/etc/my.cnf.d';
  const { isLocal, change } =
    role === 'database'
      ? {
          isLocal: "my_print_defaults --mysqld | sed -n 's/^--bind[-_]address=//p' | tail -n 1 | grep -Fx 127.0.0.1",
          change: `printf '%s\\n' '[mysqld]' 'bind-address = *' >${folder}/zz-quorate.cnf\nchmod 644 ${folder}/zz-quorate.cnf`,
        }
      : {
          isLocal: "postconf -h inet_interfaces | grep -Ex 'localhost|loopback-only'",
          change: "keep_old /etc/postfix/main.cf\npostconf -e 'inet_interfaces = all'",
        };
  return [
    {
      ...scope,
      phase: 'files',
      stage: 'service-addresses',
      title: `Configure ${unit} to accept connections from the network`,
      done: `! ${isLocal}`,
      destroys: {
        name: unit,
        what: `Makes ${unit} listen on all addresses from its next start, if it listens only on the loopback address. No data is erased`,
      },
      run: change,
      check: `! ${isLocal}`,
    },
  ];
}

/** Connects from the host that runs the service, which the firewall does not restrict. One open port of the role is enough. */
function probeStep(service: Service, ip: string, targetOs: TargetOs, scope: Scope): RunbookStep {
  const { role } = service;
  const daemon = daemonUnit(service, targetOs);
  const ports = servicePorts(role);
  const connects = ports.map((port) => `timeout 5 bash -c ": </dev/tcp/${ip}/${port}"`).join(' || ');
  const where = `${ip}, port ${ports.join(' or ')}`;
  return {
    ...scope,
    phase: 'verify',
    stage: 'service-addresses',
    title: `Check that ${serviceUnit(service, targetOs)} accepts connections on ${ip}`,
    run: `if systemctl is-active --quiet ${daemon}; then
  wait_for 30 '${connects}' 'a connection to ${where}' ||
    fail '${daemon} is running but accepts no connections on ${where}. Check ss -ltn and ${SETTINGS[role]}, then restart the service'
else
  say '  ${daemon} is not running on this host'
fi`,
  };
}
