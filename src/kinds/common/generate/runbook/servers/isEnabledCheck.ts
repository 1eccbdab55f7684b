/** A shell test for whether the unit is enabled and running. `unit` must be a shell word. */
export function isEnabledCheck(unit: string): string {
  return `is_enabled_and_active ${unit}`;
}
