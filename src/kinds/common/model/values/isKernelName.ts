/** True for a device name that depends on the detection order (udev(7)), and so can refer to another disk after a reboot. */
export function isKernelName(device: string): boolean {
  return /^\/dev\/((sd|hd|vd|xvd)[a-z]|nvme\d|dm-\d)/.test(device);
}
