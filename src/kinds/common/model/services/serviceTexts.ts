import type { TargetOs } from '#core/model/design.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { isLioName } from '#core/network/isIscsiName.ts';
import type { Service } from '../elements/index.ts';
import { isAgentName, isPackageName, isUnitName, isUserName, parsePorts } from '../values/serviceFormats.ts';
import { presetOf } from '../presets/servicePresets.ts';
import { workloadOf } from '../presets/workload.ts';

/** A service field value that is written unquoted to files and scripts. */
export interface ServiceText {
  readonly field:
    | 'instanceName'
    | 'iqn'
    | 'allowedInitiators'
    | 'unit'
    | 'agent'
    | 'packages'
    | 'directories'
    | 'user'
    | 'ports';
  readonly text: string;
  readonly what: string;
  readonly grammar: string;
  readonly isGood: (text: string) => boolean;
}

/** The service's values that the rules and the generator validate. Without a unit or an agent, the unit value is empty. */
export function serviceTexts(service: Service, targetOs: TargetOs): readonly ServiceText[] {
  const { instance } = presetOf(service);
  const { unit, agent } = workloadOf(service, targetOs);
  const hasInstance = workloadOf({ role: service.role }, targetOs).instance !== '';
  const settings: readonly Setting[] = [
    ...(instance && hasInstance
      ? [{ field: 'instanceName', what: 'instance name', grammar: instance.grammar, isGood: instance.isValid } as const]
      : []),
    ...(service.role === 'iscsi' ? ISCSI_SETTINGS : []),
    ...SETTINGS,
  ];
  const values = { ...service, unit: (unit ?? agent) === undefined ? '' : service.unit };
  return settings.flatMap((setting) => [values[setting.field] ?? []].flat().map((text) => ({ ...setting, text })));
}

type Setting = Omit<ServiceText, 'text'>;

const ISCSI_NAME = { grammar: 'an iSCSI name in lower case, such as iqn.2026-01.org.example:name', isGood: isLioName };

const ISCSI_SETTINGS: readonly Setting[] = [
  { field: 'iqn', what: 'target IQN', ...ISCSI_NAME },
  { field: 'allowedInitiators', what: 'allowed initiator', ...ISCSI_NAME },
];

const SETTINGS: readonly Setting[] = [
  {
    field: 'unit',
    what: 'systemd unit',
    grammar: 'a service name of letters, digits and _ . -, optionally followed by @ and an instance',
    isGood: isUnitName,
  },
  { field: 'agent', what: 'OCF agent', grammar: 'ocf:PROVIDER:NAME, such as ocf:heartbeat:pgsql', isGood: isAgentName },
  { field: 'packages', what: 'package', grammar: 'letters, digits and _ . + -', isGood: isPackageName },
  {
    field: 'directories',
    what: 'moved directory',
    grammar: 'an absolute path other than / that contains only letters, digits and _ . , : = + @ % -',
    isGood: (text) => text !== '/' && isPlainPath(text),
  },
  {
    field: 'user',
    what: 'data owner',
    grammar: 'a user name of at most 32 letters, digits and _ . -',
    isGood: isUserName,
  },
  {
    field: 'ports',
    what: 'port',
    grammar: '5432, 53/udp or 8000-8010',
    isGood: (text) => parsePorts(text) !== undefined,
  },
];
