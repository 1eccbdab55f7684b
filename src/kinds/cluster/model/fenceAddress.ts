import { LOGIN_AGENTS, type FenceDevice } from './fenceDevice.ts';

/**
 * The address at which the cluster reaches a fence device; empty where its agent has none. A device that was IPMI before it
 * became SBD keeps the old address for the way back, but nothing uses it.
 */
export function fenceAddress({ agent, ip }: FenceDevice): string {
  const users: readonly FenceDevice['agent'][] = LOGIN_AGENTS;
  return users.includes(agent) ? ip : '';
}
