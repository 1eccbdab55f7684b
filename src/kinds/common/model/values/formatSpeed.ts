/** A speed in Mbit/s as it is sold: "100 Mbit/s", "10 Gbit/s". */
export function formatSpeed(speed: number): string {
  return speed < 1000 ? `${speed} Mbit/s` : `${speed / 1000} Gbit/s`;
}
