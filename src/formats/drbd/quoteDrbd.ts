/** Quotes a value for drbd.conf. drbdadm accepts quotes around numbers and most keywords too. The value must be on one line. */
export function quoteDrbd(value: string): string {
  return `"${value.replaceAll(/["\\]/g, '\\$&')}"`;
}
