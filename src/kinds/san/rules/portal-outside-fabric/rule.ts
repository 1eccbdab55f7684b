import { isIpAddress } from '#core/network/isIpAddress.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Network } from '#kinds/common/index.ts';
import { SanArray, SanController, SanPath, SanSwitch } from '../../model/elements.ts';
import { isWildcardPortal } from '../../model/isWildcardPortal.ts';

export const rule = defineRule({
  id: 'san/portal-outside-fabric',
  title: 'Portal outside the subnet of the fabric',
  severity: 'error',
  remedy: 'Connect the path to a controller whose portal is on the network of the switch.',
  sources: [{ title: 'iscsiadm(8), portals' }],
  field: 'controllerId',
  appliesTo: [SanPath],
  check(path, { index }) {
    const network = index.find(Network, index.find(SanSwitch, path.switchId)?.networkId);
    const controller = index.find(SanController, path.controllerId);
    const isIscsi = index.find(SanArray, controller?.arrayId)?.transport === 'iscsi';
    if (!network || !controller || !isIscsi || !parseSubnet(network.cidr) || !isIpAddress(controller.port)) return [];
    if (isWildcardPortal(controller.port)) return [];
    if (isInSubnet(controller.port, network.cidr)) return [];
    return [
      {
        message: `${path.name} uses ${network.name} (${network.cidr}), but the portal of ${controller.name}, ${controller.port}, is outside that subnet.`,
        related: [controller.id, network.id],
      },
    ];
  },
});
