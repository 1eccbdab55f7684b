import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { quoteShell } from '#formats/shell.ts';
import { controllersOf, type SanClient } from '../../model/sanClients.ts';
import { normalizePortal } from '../config/initiatorScript.ts';
import { iscsiUnit } from '../config/iscsiUnit.ts';

/** Starts iscsid with the configured initiator name and logs in to every portal. */
export function iscsiSteps(client: SanClient, index: DesignIndex): readonly RunbookStep[] {
  const { server } = client;
  const arrays = client.arrays.filter(({ transport }) => transport === 'iscsi');
  const portals = arrays.flatMap((array) =>
    controllersOf(index, array, server).flatMap(({ id, port }) => {
      const portal = normalizePortal(port);
      return portal === undefined ? [] : [{ id, portal, target: array.targetName }];
    }),
  );
  if (portals.length === 0) return [];
  const unit = iscsiUnit(index.design.targetOs);
  const sessions = portals.map(
    ({ portal, target }) =>
      `grep -F ${quoteShell(` ${portal},`)} <<<"$sessions" | grep -qF ${quoteShell(` ${target}`)}`,
  );
  const allIn = ['sessions=$(iscsiadm -m session)', ...sessions].join(' &&\n');
  const common = { phase: 'storage' as const, hostIds: [server.id] };
  const elementIds = arrays.map(({ id }) => id);
  return [
    {
      ...common,
      phase: 'preflight',
      stage: 'other-luns',
      title: 'Check that no iSCSI session depends on another initiator name',
      requires:
        'If the host already uses iSCSI, enter its initiator name in the design. The bundle replaces that name.',
      run: `! compgen -G '/sys/class/iscsi_session/*' >/dev/null ||
  grep -qsixFf "$BUNDLE/hosts/$HOST/etc/iscsi/initiatorname.iscsi" <(grep -s ^InitiatorName= /etc/iscsi/initiatorname.iscsi) ||
  fail 'this host has iSCSI sessions, and the bundle would change its initiator name. Enter the current name in the design'`,
      elementIds,
    },
    {
      ...common,
      stage: 'iscsid' as const,
      title: 'Start iscsid with the configured initiator name',
      done: `systemctl is-enabled --quiet iscsid.socket &&
systemctl is-enabled --quiet ${unit} &&
started_after_change iscsid /etc/iscsi/initiatorname.iscsi /etc/iscsi/iscsid.conf`,
      // Sessions are kept by the kernel and outlive a restart of the daemon.
      run: `systemctl enable iscsid.socket ${unit}
systemctl restart iscsid`,
      elementIds,
    },
    {
      ...common,
      stage: 'iscsi-portals' as const,
      title: 'Check that the iSCSI portals are reachable',
      run: portals
        .map(
          ({ portal }) =>
            `timeout 10 bash -c ${quoteShell(`</dev/tcp/${portal.replace(/^\[|\](?=:)/g, '').replace(/:(\d+)$/, '/$1')}`)} ||
  fail ${quoteShell(`the portal ${portal} does not respond. See runbook/01-outside-the-hosts.md`)}`,
        )
        .join('\n'),
      elementIds: portals.map(({ id }) => id),
    },
    {
      ...common,
      stage: 'iscsi-login' as const,
      title: 'Log in to the arrays',
      run: 'bash "$BUNDLE/hosts/$HOST/iscsi-initiator.sh"',
      check: allIn,
      elementIds,
    },
    {
      phase: 'verify',
      stage: 'iscsi-sessions',
      title: 'Check that all iSCSI sessions are established',
      hostIds: [server.id],
      run: 'iscsiadm -m session',
      check: allIn,
      elementIds,
    },
  ];
}
