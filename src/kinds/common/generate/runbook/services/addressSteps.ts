import { deployedTestCommand, recordDeployedCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { exampleFields, valueOriginOf } from '#core/edits/valueOrigins.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Server } from '../../../model/elements/index.ts';
import { FloatingAddress } from '../../../model/services/floatingAddresses.ts';

/**
 * Tests that no other machine has a virtual IP address. Pacemaker starts it when maintenance ends or, in a running cluster, when
 * it is loaded. drbd-reactor starts it at once. The preflight leaves it out, because a system that is being replaced can still have it then.
 */
export function addressSteps({ index, managed, managers }: ViewContext): readonly RunbookStep[] {
  return managed.flatMap(({ elementIds: [id], serverIds }): RunbookStep[] => {
    const address = index.find(FloatingAddress, id);
    if (!address || !isIpAddress(address.ip)) return [];
    const { ip } = address;
    const hostIds = index.all(Server).flatMap((server) => (serverIds.includes(server.id) ? server.id : []));
    const names = hostIds.flatMap((hostId) => index.find(Server, hostId)?.hostName ?? []);
    const scope = { phase: 'cluster', stage: 'free-addresses', hostIds, elementIds: [address.id] } as const;
    const probe = {
      ...scope,
      title: `Check that ${ip} is free`,
      run: shellCommand('need_free_address', ip, ...names),
    };
    const confirmed = {
      ...probe,
      done: deployedTestCommand(`address ${ip}`),
      destroys: {
        name: ip,
        what: `Uses ${ip}, an example value. If a machine that is off now has it, the two will conflict`,
      },
      run: recordDeployedCommand(`address ${ip}`),
      check: probe.run,
    };
    const waits = managerOn(hostIds[0] ?? '', managers)?.decidesBy === 'votes';
    return [
      isExample(address) ? confirmed : probe,
      ...(waits ? [{ ...probe, phase: 'resources', hostIds: hostIds.slice(0, 1) } as const] : []),
    ];
  });
}

function isExample(address: FloatingAddress): boolean {
  return exampleFields(FloatingAddress).some(
    ([field, note]) => field === 'ip' && valueOriginOf(address, field, note) === 'example',
  );
}
