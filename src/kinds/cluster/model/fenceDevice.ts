import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { optionList } from '#core/model/optionList.ts';
import { conditionalStorageRef, ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { hostOrAddressFormat, pathFormat, procurementField } from '#kinds/common/index.ts';

const WITH_PLUGS = { field: 'agent', is: ['fence_apc_snmp', 'fence_virsh', 'other'] } as const;
/** The agents that log in to a device at its address. The others need no address. */
export const LOGIN_AGENTS = ['fence_ipmilan', 'fence_apc_snmp', 'fence_virsh', 'other'] as const;
const WITH_LOGIN = { field: 'agent', is: LOGIN_AGENTS } as const;
const SBD = { field: 'agent', is: ['fence_sbd'] } as const;
const OTHER = { field: 'agent', is: ['other'] } as const;
/** SBD writes message slots to its disks. SCSI reservations write no data. */
const writesToDisks = (device: object): boolean => 'agent' in device && device.agent === 'fence_sbd';

/** The login of a device without a username. */
export const DEFAULT_USER = 'fence';

/** The longest watchdog timeout that a design can specify, in seconds. */
export const MAX_WATCHDOG_TIMEOUT = 600;

export const FenceDevice = defineElement(
  'fence-device',
  {
    label: 'Fence device',
    summary: 'Powers off a node that the cluster has lost contact with, or revokes its storage access (STONITH).',
    parents: ['clusterId'],
    canFail: true,
    isNameIdentifier: true,
    box: { form: 'chip' },
  },
  {
    clusterId: field(ref('cluster', 'cascade'), { label: 'Cluster' }),
    targetIds: field(z.array(ref('server', 'drop-or-cascade')), { label: 'Fenced servers' }),
    agent: field(
      z.enum([
        'fence_ipmilan',
        'fence_apc_snmp',
        'fence_virsh',
        'fence_sbd',
        'fence_kdump',
        'fence_scsi',
        'fence_mpath',
        'other',
      ]),
      {
        label: 'Fence agent',
        options: {
          fence_ipmilan: 'IPMI',
          fence_apc_snmp: 'Switched PDU (SNMP)',
          fence_virsh: 'Hypervisor (libvirt)',
          fence_sbd: 'SBD (watchdog, with or without shared disks)',
          fence_kdump: 'Kernel crash dump (kdump)',
          fence_scsi: 'SCSI reservations (fence_scsi)',
          fence_mpath: 'SCSI reservations on multipath (fence_mpath)',
          other: 'Other agent',
        },
      },
    ),
    agentName: field(z.string().max(100).optional(), {
      label: 'Agent name',
      help: 'For example fence_redfish. The device address, username and host map are passed to it if they are set.',
      source: 'stonith_admin(8), --list-installed',
      when: OTHER,
    }),
    method: field(z.enum(['power', 'bmc', 'storage']).optional(), {
      label: 'Fencing method',
      help: 'Determines how the agent is simulated. Storage fencing also enables unfencing.',
      unset: 'External power control (default)',
      options: {
        power: 'External power control (PDU, hypervisor, cloud)',
        bmc: 'Management controller in the server',
        storage: 'Storage access (the node stays on)',
      },
      when: OTHER,
    }),
    ip: field(z.string().max(100), {
      label: 'Device address',
      example: {},
      format: hostOrAddressFormat,
      when: WITH_LOGIN,
    }),
    plugs: field(
      z
        .array(
          z.strictObject({
            targetId: field(ref('server', 'drop'), { label: 'Server' }),
            plug: field(z.string().max(200), {
              label: 'Outlet or VM name',
              help: "A comma-separated list of all the server's outlets on this PDU, or its name on the hypervisor.",
            }),
          }),
        )
        .optional(),
      {
        label: 'Host map',
        example: {
          read: ({ plugs }: { readonly plugs?: readonly { readonly plug: string }[] }) =>
            plugs?.map(({ plug }) => plug),
        },
        fact: true,
        help: 'How the device identifies each server. Default for a hypervisor: the hostnames.',
        source: 'fence_apc_snmp(8), fence_virsh(8): plug; pacemaker-fenced(7), pcmk_host_map',
        when: WITH_PLUGS,
      },
    ),
    diskIds: field(z.array(conditionalStorageRef('drop', writesToDisks)).max(100).optional(), {
      label: 'Shared disks',
      help: 'For SBD, one or three small disks that all nodes can access, or none to use only the watchdog, which requires at least three nodes. For SCSI reservations, every LUN that the cluster writes to.',
      source: 'sbd(8); fence_scsi(8), fence_mpath(8): devices',
      when: { field: 'agent', is: ['fence_sbd', 'fence_scsi', 'fence_mpath'] },
    }),
    delay: field(z.int().min(0).max(600), {
      label: 'Fencing delay',
      unit: 'seconds',
      help: 'Delays fencing of the target server so that two nodes do not fence each other.',
      source: 'pacemaker-fenced(7), pcmk_delay_base',
    }),
    randomDelay: field(z.int().min(0).max(600).optional(), {
      label: 'Random delay',
      unit: 'seconds',
      help: 'The maximum random time added to the delay. Use it for a device that all nodes share.',
      source: 'pacemaker-fenced(7), pcmk_delay_max',
      advanced: true,
    }),
    level: field(z.int().min(1).max(9).optional(), {
      label: 'Fencing level',
      help: 'Level 1 is tried first, using all of its devices. The next level is tried only if that fails.',
      source: 'Pacemaker Explained, Fencing Topologies',
      advanced: true,
    }),
    userName: field(z.string().max(64).optional(), {
      label: 'Username',
      example: {
        read: ({ agent, userName }: { readonly agent: string; readonly userName?: string }) =>
          userName ?? (agent !== 'other' && DEFAULT_USER),
      },
      help: 'The password is a secret that is stored on the hosts. Default: fence, or no login for an agent given by name.',
      source: 'fence_ipmilan(8), fence_apc_snmp(8), fence_virsh(8): username',
      when: WITH_LOGIN,
      advanced: true,
    }),
    snmpVersion: field(z.enum(['1', '2c', '3']).optional(), {
      label: 'SNMP version',
      help: 'Default: 3, with SHA and AES. Earlier versions send their only secret, the community string, in plain text.',
      source: 'fence_apc_snmp(8), snmp_version',
      options: { '1': '1', '2c': '2c', '3': '3' },
      when: { field: 'agent', is: ['fence_apc_snmp'] },
      advanced: true,
    }),
    ipmiVersion: field(z.enum(['1.5', '2.0']).optional(), {
      label: 'IPMI version',
      help: 'Default: 2.0 (lanplus=1).',
      source: 'fence_ipmilan(8), lanplus',
      options: { '1.5': '1.5', '2.0': '2.0' },
      when: { field: 'agent', is: ['fence_ipmilan'] },
      advanced: true,
    }),
    watchdogDevice: field(z.string().max(255).optional(), {
      label: 'Watchdog device',
      format: pathFormat,
      fact: true,
      help: 'Default: /dev/watchdog.',
      source: 'sbd(8), SBD_WATCHDOG_DEV',
      when: SBD,
      advanced: true,
    }),
    watchdogTimeout: field(z.int().min(1).max(MAX_WATCHDOG_TIMEOUT).optional(), {
      label: 'Watchdog timeout',
      unit: 'seconds',
      help: 'Must be longer than a path failover of the SBD disks. Default: 15 with disks, 10 without disks, 35 with a quorum device.',
      source: 'sbd(8), -1; SBD_WATCHDOG_TIMEOUT',
      when: SBD,
      advanced: true,
    }),
    sbdWait: field(z.int().min(1).max(3_600).optional(), {
      label: 'SBD wait time',
      unit: 'seconds',
      help: 'The time after which a node counts as fenced: msgwait with disks, stonith-watchdog-timeout without. Default: twice the watchdog timeout.',
      source: 'sbd(8), -4; Pacemaker Explained, stonith-watchdog-timeout',
      when: SBD,
      advanced: true,
    }),
    fencingTimeout: field(z.int().min(1).max(7_200).optional(), {
      label: 'Fencing timeout',
      unit: 'seconds',
      help: 'The cluster property stonith-timeout. Default: 1.2 times the SBD wait time, and at least 60.',
      source: 'Pacemaker Explained, stonith-timeout',
      when: SBD,
      advanced: true,
    }),
    parameters: field(optionList(), {
      label: 'Agent parameters',
      secrets: 'entered',
      help: 'Passed to the agent, and not simulated. A password becomes a secret that is entered on the hosts.',
      source: 'stonith_admin(8), --metadata; pacemaker-fenced(7)',
    }),
    agentPackage: field(z.string().max(100).optional(), {
      label: 'Agent package',
      help: "Default: the distribution's collection of fence agents.",
      when: OTHER,
      advanced: true,
    }),
    domainIds: field(z.array(ref('failure-domain', 'drop')).optional(), {
      label: 'Depends on',
      help: 'The power feed or hypervisor that the device needs in order to operate. For a PDU, also the feed that it switches.',
    }),
    procurement: procurementField({ when: WITH_PLUGS }),
  },
);
export type FenceDevice = ElementOf<typeof FenceDevice>;
