import { defineRule } from '#core/rules/rule.ts';
import { removeOptions } from '../../edits/removeOptions.ts';
import { Service } from '../../model/elements/index.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { candidateServersOf, dataMountOf, mountContaining, mountOptionsOf } from '../../model/storage/dataMount.ts';

/** The kinds of data whose software cannot run without writing. A web or file server can. */
const WRITTEN: ReadonlySet<string> = new Set(['database', 'mailbox', 'queue']);

export const rule = defineRule({
  id: 'common/service-on-read-only-mount',
  title: 'Service writes to a read-only mount',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Remove the option from the mount, or move the data to a writable mount.',
  sources: [{ title: 'mount(8), ro' }, { title: 'gfs2(5), spectator' }],
  appliesTo: [Service],
  check(service, { index }) {
    if (!WRITTEN.has(presetOf(service).data)) return [];
    const mounts = candidateServersOf(service).flatMap((serverId) => [
      dataMountOf(service, serverId, index),
      service.logPath ? mountContaining(service.logPath, serverId, index) : undefined,
    ]);
    return [...new Set(mounts)].flatMap((mount) => {
      // The last of ro and rw applies.
      const option = mount && mountOptionsOf(mount, index).findLast((one) => /^(?:ro|rw|spectator)$/.test(one));
      if (!mount || option === undefined || option === 'rw') return [];
      return {
        message: `${service.name} writes to ${mount.path}, which is mounted read-only (${option}), so it cannot start.`,
        related: [mount.id],
        cause: `read-only ${mount.id}`,
        alternatives: [{ label: `Remove ${option} from ${mount.name}`, edit: removeOptions(mount.id, [option]) }],
      };
    });
  },
});
