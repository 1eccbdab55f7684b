import type { RunbookStep, Secret } from '#bundle/runbook/deployment.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isEnabledCheck } from '#kinds/common/index.ts';
import type { PlacedPlan } from '../config/clusterPlans.ts';
import { clusterHosts, clusterScopedName } from './clusterHosts.ts';

/** Where corosync-qdevice keeps its certificates (corosync-qdevice-net-certutil(8)). */
const QDEVICE = '/etc/corosync/qdevice/net/nssdb';

/**
 * One archive with the nodes' client certificate and the CA certificate. The node-side steps of corosync-qdevice-net-certutil(8) also run on the
 * quorum device host, so files are copied one way only.
 */
export function qdeviceSecrets({ plan, folder }: PlacedPlan, index: DesignIndex): readonly Secret[] {
  const { device, name } = plan;
  if (!device) return [];
  const command = `make_qdevice_certificates ${name}`;
  return [
    {
      name: clusterScopedName('qdevice_certificates', plan, folder),
      title: `Quorum device certificates for ${name}`,
      hostIds: [device.serverId, ...clusterHosts(plan, index).map(({ id }) => id)],
      origin: { type: 'command', command },
      elementIds: [device.id],
    },
  ];
}

/** Sets up the quorum device and its clients. The certificate tools are installed before the other packages. */
export function qdeviceSteps({ plan, folder }: PlacedPlan, index: DesignIndex): readonly RunbookStep[] {
  const { device } = plan;
  if (!device) return [];
  const archive = `"$SECRETS/${clusterScopedName('qdevice_certificates', plan, folder)}"`;
  const members = clusterHosts(plan, index).map(({ id }) => id);
  const elementIds = [device.id];
  return [
    {
      phase: 'secrets',
      stage: 'qdevice-tools',
      needs: [facts.repositories],
      provides: [facts.packages],
      title: 'Install the certificate tools for the quorum device',
      hostIds: [device.serverId],
      done: 'command -v corosync-qnetd-certutil',
      run: `if command -v apt-get >/dev/null; then
  apt-get update -q
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q corosync-qnetd
elif command -v dnf >/dev/null; then
  dnf install -y corosync-qnetd || fail 'enable the repository of the High Availability add-on first'
else
  zypper --non-interactive install corosync-qnetd
fi`,
      elementIds,
    },
    {
      phase: 'network',
      stage: 'qnetd',
      title: 'Enable and start corosync-qnetd',
      hostIds: [device.serverId],
      done: isEnabledCheck('corosync-qnetd'),
      run: 'systemctl enable --now corosync-qnetd',
      check: 'systemctl is-active --quiet corosync-qnetd',
      elementIds,
    },
    {
      phase: 'cluster',
      stage: 'qdevice-certificates',
      title: 'Import the quorum device certificates',
      hostIds: members,
      done: `certutil -L -d ${QDEVICE} -n 'Cluster Cert'`,
      run: `rm -rf ${QDEVICE}
certificates=$(mktemp -d)
tar -C "$certificates" -xf ${archive}
corosync-qdevice-net-certutil -i -c "$certificates/qnetd-cacert.crt"
corosync-qdevice-net-certutil -m -c "$certificates/qdevice-net-node.p12"
rm -rf "$certificates"`,
      check: `certutil -L -d ${QDEVICE} -n 'Cluster Cert' >/dev/null`,
      elementIds,
    },
    {
      phase: 'cluster',
      stage: 'qdevice',
      title: 'Enable and start corosync-qdevice',
      hostIds: members,
      done: isEnabledCheck('corosync-qdevice'),
      run: 'systemctl enable --now corosync-qdevice',
      check: 'systemctl is-active --quiet corosync-qdevice',
      elementIds,
    },
  ];
}
