import type { ManagedOperation } from '../../../../core/resources/managedResource.ts';

/** What pcs and crmsh are told of an operation. What the agent is to know comes last: crmsh refuses it before the interval. */
export function operationWords(operation: ManagedOperation): readonly string[] {
  const { name, checkLevel } = operation;
  const options = { ...operationAttributes(operation), ...(checkLevel === undefined ? {} : checkLevelOf(checkLevel)) };
  return ['op', name, ...Object.entries(options).map(([option, value]) => `${option}=${value}`)];
}

/** What Pacemaker itself reads of an operation, beside its name. */
export function operationAttributes(operation: ManagedOperation): Readonly<Record<string, string>> {
  const { interval, timeout, role, onFail } = operation;
  return {
    interval,
    ...(timeout === undefined ? {} : { timeout }),
    ...(role === undefined ? {} : { role }),
    ...(onFail === undefined ? {} : { 'on-fail': onFail }),
  };
}

/** How closely the agent is to look, in its own words. */
export function checkLevelOf(level: number): Readonly<Record<string, string>> {
  return { OCF_CHECK_LEVEL: String(level) };
}
