import { linesOf, type ConfigFragment } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';

/** A unit that the boot starts, and the elements that it belongs to. */
export interface BootUnit {
  readonly unit: string;
  readonly elementIds: readonly ElementId[];
}

/** A template unit that repeats a command until it succeeds. It then ends, and undoes no stop or unmount after that. */
export function retryTemplate(description: string, settings: string, ...dependencies: readonly string[]): string {
  return `[Unit]
Description=${description}
Wants=network-online.target
${['After=network-online.target', ...dependencies].join('\n')}
StartLimitIntervalSec=0

[Service]
${settings}
Restart=on-failure
RestartSec=15`;
}

const RETRY = retryTemplate(
  'Repeat the start of %i until it succeeds',
  `# A unit that is disabled stays stopped. A start can report success and leave nothing running: a GlusterFS mount
# appears for a moment even if it fails, and a service is skipped if its directory is not mounted.
ExecStart=/bin/sh -c '! systemctl list-dependencies --reverse --all --plain -- "$$0" | grep -qF multi-user.target || { systemctl start -- "$$0" && sleep 10 && systemctl is-active -- "$$0"; }' %i`,
  '# Stopping the unit also ends the retry, even between two attempts.',
  'PartOf=%i',
);

/**
 * Repeats the start of units whose storage or network can be late at boot. systemd itself tries a mount only once, and then
 * gives up on all units that require it (systemd.mount(5)).
 */
export function retryAtBoot(hostId: ElementId, topic: string, units: readonly BootUnit[]): readonly ConfigFragment[] {
  const instances = units.map((one) => ({ ...one, unit: `quorate-retry@${one.unit}.service` }));
  return startAtBoot(hostId, topic, instances, { 'quorate-retry@.service': RETRY });
}

/** Installs unit files, by their names, and a drop-in that starts the units at boot. They need no `systemctl enable`. */
export function startAtBoot(
  hostId: ElementId,
  topic: string,
  units: readonly BootUnit[],
  files: Readonly<Record<string, string>>,
): readonly ConfigFragment[] {
  if (units.length === 0) return [];
  const wants = units.map(({ unit, elementIds }) => ({ text: `Wants=${unit}`, elementIds }));
  return [
    { path: `multi-user.target.d/quorate-${topic}.conf`, lines: [...linesOf('[Unit]', hostId), ...wants] },
    ...Object.entries(files).map(([path, text]) => ({ path, lines: linesOf(text, hostId) })),
  ].map(({ path, lines }) => ({ hostId, path: `etc/systemd/system/${path}`, lines, exclusive: true }));
}
