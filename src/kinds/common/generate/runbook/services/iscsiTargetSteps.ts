import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { isIscsiTarget, logicalUnitsOf, portalAddressesOf } from '../../../model/services/iscsiTarget.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** Checks in configfs that the host with the virtual IP address exports each volume, and that no other host has the target. */
export function iscsiTargetSteps({ index, paths }: ViewContext): readonly RunbookStep[] {
  const { targetOs } = index.design;
  return configuredServices(index).flatMap((service): RunbookStep[] => {
    const [ip] = isIscsiTarget(service, targetOs) ? portalAddressesOf(service, index) : [];
    const { iqn = '', implementation } = workloadOf(service, targetOs).parameters;
    if (ip === undefined || implementation !== 'lio-t') return [];
    const folder = quoteShell(`/sys/kernel/config/target/iscsi/${iqn}`);
    const fail = (why: string): string => `fail ${quoteShell(singleLine(why))}`;
    const exports = logicalUnitsOf(service, paths).map(
      ({ lun, device }) =>
        `  [ "$(readlink -f "$(cat ${folder}/tpgt_1/lun/lun_${lun}/*/udev_path)")" = "$(readlink -f ${quoteShell(device)})" ] ||
    ${fail(`LUN ${lun} of ${iqn} does not export ${device}. Check targetcli ls`)}\n`,
    );
    return [
      {
        phase: 'verify',
        stage: 'iscsi-targets',
        title: singleLine(`Check the LUNs of ${iqn}`),
        hostIds: candidateServersOf(service),
        run: `if [ -n "$(ip -o address show to ${ip})" ]; then
  [ -d ${folder} ] || ${fail(`${iqn} does not exist on the host that has ${ip}`)}
${exports.join('')}else
  [ ! -d ${folder} ] || ${fail(`${iqn} exists on a host that does not have ${ip}`)}
fi`,
        elementIds: [service.id],
      },
    ];
  });
}
