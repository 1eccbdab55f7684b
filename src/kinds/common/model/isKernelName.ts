/**
 * True for a device name that goes by the order in which disks are found (udev(7)): after a boot it may be another disk.
 */
export function isKernelName(device: string): boolean {
  return /^\/dev\/((sd|hd|vd|xvd)[a-z]|nvme\d|dm-\d)/.test(device);
}
