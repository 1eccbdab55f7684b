/** The device behind a LUN of a Linux host. */
export function backstoreOf({
  targetDevice,
  alias,
}: {
  readonly targetDevice?: string | undefined;
  readonly alias: string;
}): string {
  return targetDevice || (alias && `/dev/vg_san/${alias}`);
}
