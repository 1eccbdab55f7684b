import type { Agent } from '#formats/pacemaker/cib.ts';
import { presetOf, SERVICE_ROLES, type Service } from '#kinds/common/index.ts';

/** The preset whose software an agent or a unit runs. */
export function softwareOf({ agent }: { readonly agent: Agent }): Service['role'] | undefined {
  return SERVICE_ROLES.find((role) => presetOf({ role }).pattern?.test(agent.type));
}
