/** A shell test for whether the unit is enabled and running. `unit` must be a shell word. */
export function isEnabledCheck(unit: string): string {
  return `systemctl is-enabled --quiet ${unit} && systemctl is-active --quiet ${unit}`;
}
