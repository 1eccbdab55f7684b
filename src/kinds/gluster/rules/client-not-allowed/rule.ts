import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, canonicalAddress, Mount, Server } from '#kinds/common/index.ts';
import { coversAddress, isNameEntry } from '../../model/allowEntry.ts';
import { sourceAddressesFor } from '../../model/clientAddresses.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/client-not-allowed',
  title: 'Client is denied access to the volume',
  severity: 'error',
  remedy:
    'Add the addresses of all servers that mount the volume to “Allowed clients”, and remove them from “Rejected clients”.',
  sources: [
    {
      title: 'Gluster docs, Tuning volume options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Tuning-Volume-Options/',
    },
    { title: 'GlusterFS 10, xlators/protocol/auth/addr: reject takes precedence over allow' },
  ],
  appliesTo: [Mount],
  originFields: ['gluster-volume.allow', 'address.ip'],
  scope: 'design',
  check(mount, { index }) {
    const volume = index.find(GlusterVolume, mount.sourceId);
    if (!volume) return [];
    const checked = candidateServersOf(mount).map((id) => ({ id, verdict: verdictOn(id, volume, index) }));
    return (['refused', 'not allowed'] as const).flatMap((verdict) => {
      const ids = checked.filter((each) => each.verdict === verdict).map(({ id }) => id);
      if (ids.length === 0) return [];
      const names = formatNames(ids.map((id) => index.get(id)));
      const how = verdict === 'refused' ? 'lists' : 'does not list';
      const missing = ids.flatMap((id) => sourceAddressesFor(volume, id, index));
      return [
        {
          message: `${volume.name} ${how} ${names} among its ${verdict === 'refused' ? 'rejected' : 'allowed'} clients. The mount command reports no error, but the client process exits.`,
          related: [volume.id, ...ids],
          fix:
            verdict === 'refused'
              ? undefined
              : { label: `Add ${names} to the allowed clients`, edit: allow(volume.id, missing) },
        },
      ];
    });
  },
});

type Verdict = 'allowed' | 'not allowed' | 'refused' | 'unknown';

/** Whether the bricks accept a server, based on its addresses; unknown if a list contains hosts outside the design. */
function verdictOn(serverId: ElementId, volume: GlusterVolume, index: DesignIndex): Verdict {
  const addresses = sourceAddressesFor(volume, serverId, index);
  const [allow = [], reject = []] = [volume.allow, volume.reject];
  if (addresses.length === 0) return 'unknown';
  const isOn = (list: readonly string[]): boolean =>
    list.some((entry) => addresses.some((ip) => covers(entry, ip, index)));
  if (isOn(reject)) return 'refused';
  if (allow.length === 0 || isOn(allow)) return 'allowed';
  return allow.some((entry) => isNameEntry(entry) && !serversNamed(index).has(entry)) ? 'unknown' : 'not allowed';
}

function covers(entry: string, ip: string, index: DesignIndex): boolean {
  if (!isNameEntry(entry)) return coversAddress(entry, ip);
  return (serversNamed(index).get(entry) ?? []).some(({ id }) => canonicalAddress(index, id)?.ip === ip);
}

const serversNamed = elementsByKey(Server, ({ hostName }) => [hostName]);

function allow(volumeId: ElementId, addresses: readonly string[]): Edit {
  return (design) => {
    const volume = design.elements[volumeId];
    if (!isA(GlusterVolume, volume)) return design;
    return patchElement(design, volumeId, { allow: [...new Set([...(volume.allow ?? []), ...addresses])] });
  };
}
