/**
 * True for a multipath alias or LVM name that needs no mangling below /dev (lvm(8), device mapper names) and is valid in a Pacemaker id. LVM allows
 * `+`, but a CIB id (an XML NCName) does not.
 */
export function isDeviceMapperName(text: string): boolean {
  return /^[A-Za-z0-9_.][A-Za-z0-9_.-]{0,126}$/.test(text) && text !== '.' && text !== '..';
}
