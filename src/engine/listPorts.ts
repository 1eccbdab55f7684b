import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { OpenPorts } from '#bundle/runbook/deployment.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { generators } from '#kinds/generators.ts';

/** The ports that the bundle opens in the servers' firewalls. The design may have errors. */
export function listPorts(view: ViewContext): OpenPorts {
  const parts = generators.map((kind) => {
    try {
      return kind.deploy(view).ports ?? [];
    } catch (error) {
      if (error instanceof ConfigProblem) return undefined;
      throw error;
    }
  });
  return { ports: parts.flatMap((part) => part ?? []), isComplete: !parts.includes(undefined) };
}
