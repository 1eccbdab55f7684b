import { isA } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ChangeContext, ElementChange, Procedure } from '#kinds/contract/kindPlanner.ts';
import { Address } from '../../model/elements/network.ts';

const RENUMBER =
  'Add each new address beside the old one, and remove the old one last, when no file and no connection uses it.';

const UNDER_PACEMAKER =
  'A Corosync link cannot get another address while it runs. If corosync.conf changes, stop Pacemaker and Corosync on all nodes, edit the files, and start them again. That interrupts all services.';

export function procedureFor(
  { after: address, fields }: ElementChange,
  { after }: ChangeContext,
): Procedure | undefined {
  if (!isA(Address, address) || !fields.includes('ip')) return undefined;
  const isNode = managerOn(address.serverId, after.managers)?.decidesBy === 'votes';
  return {
    text: isNode ? `${RENUMBER} ${UNDER_PACEMAKER}` : RENUMBER,
    check: { test: shellCommand('need_addresses', address.ip), hostIds: [address.serverId] },
  };
}
