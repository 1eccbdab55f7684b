import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { ManagedResource, ResourceManager } from '#core/resources/managedResource.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';

/** drbd-reactor runs each OCF agent as an instance of this unit, which sets no timeout (drbd-reactor, example/ocf.rs@.service). */
const AGENT_WRAPPER = 'ocf.rs@.service';

/**
 * Raises each unit's start timeout to at least that of its cluster resource. systemd's own limit (default 90 s) always applies and would abort a
 * longer crash recovery. The current limit is read on the host and kept if it is longer.
 */
export function startTimeoutSteps({ managed, managers }: ViewContext): readonly RunbookStep[] {
  const starts = managed.flatMap((resource) =>
    resource.serverIds.flatMap((hostId) => {
      const unit = unitOn(hostId, resource, managers);
      const timeout = resource.operations.find(({ name }) => name === 'start')?.timeout;
      if (unit === undefined || timeout === undefined) return [];
      return [{ hostId, unit, seconds: parseInt(timeout, 10), elementIds: resource.elementIds }];
    }),
  );
  return [...groupBy(starts, ({ hostId, unit }) => `${hostId} ${unit}`).values()].map((same): RunbookStep => {
    const [{ hostId, unit }] = same;
    const seconds = Math.max(...same.map((start) => start.seconds));
    const path = `/etc/systemd/system/${unit}.d/quorate-timeout.conf`;
    return {
      phase: 'files',
      stage: 'start-timeouts',
      title: `Allow ${unit} at least ${seconds} s to start`,
      hostIds: [hostId],
      done: `allows_start_of ${quoteShell(unit)} ${seconds}`,
      installs: { path, text: `[Service]\nTimeoutStartSec=${seconds}` },
      run: `put_file ${quoteShell(path)} 644\nneed_start_timeout ${quoteShell(unit)} ${seconds}`,
      elementIds: same.flatMap(({ elementIds }) => elementIds),
    };
  });
}

/** The systemd unit that runs a resource on a host, if any. DRBD has none, because drbd-reactor promotes it without an agent. */
function unitOn(
  hostId: ElementId,
  { agent, form }: ManagedResource,
  managers: readonly ResourceManager[],
): string | undefined {
  if (agent.standard === 'systemd') return `${agent.type}.service`;
  return form.type !== 'promotable' && managerOn(hostId, managers)?.decidesBy === 'data' ? AGENT_WRAPPER : undefined;
}
