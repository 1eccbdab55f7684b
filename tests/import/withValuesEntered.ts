import { patchElement } from '#core/edits/edit.ts';
import { waiverKey, type Design } from '#core/model/design.ts';
import { hasPlaceholder, UNKNOWN_VALUE_RULE } from '#core/model/unknownFields.ts';
import { engine } from '#engine/engine.ts';
import { elementsOf } from './findingsOf.ts';

/** Enters the values that the bundle of an imported design needs, and accepts the other placeholders. */
export function withValuesEntered(imported: Design): Design {
  let design = imported.imported?.targetOsUnknown
    ? engine.setTargetOs('debian-12')(imported, () => 'unused')
    : imported;
  const enter = (type: string, field: string, valueOf: (element) => string): void => {
    for (const one of elementsOf(design, type))
      if (!one[field]) design = patchElement(design, one.id, { [field]: valueOf(one) });
  };
  const hostIn = ({ networkId, order }): string =>
    elementsOf(design, 'network')
      .find(({ id }) => id === networkId)
      .cidr.replace(/\d+\/\d+$/, String(100 + (order % 150)));
  enter('network', 'cidr', ({ id, order }) => {
    const known = elementsOf(design, 'address').find(({ networkId, ip }) => networkId === id && ip);
    return (known?.ip ?? `10.99.${order}.0`).replace(/\d+$/, '0/24');
  });
  for (const type of ['address', 'filer']) enter(type, 'ip', hostIn);
  for (const type of ['server', 'nfs-server', 'filer']) enter(type, 'hostName', ({ order }) => `host${order}`);
  enter('disk', 'device', ({ order }) => `/dev/disk/by-id/disk${order}`);
  enter('san-array', 'targetName', ({ order }) => `iqn.2024-05.org.example:array${order}`);
  enter('san-initiator', 'wwn', ({ order }) => `iqn.2024-05.org.example:host${order}`);
  enter('san-controller', 'port', ({ order }) => `10.98.0.${order}`);
  enter('lun', 'wwid', ({ order }) => `36001405${String(order).padStart(25, '0')}`);
  const waive = (ruleId: string, elementId: string) => [
    waiverKey(ruleId, elementId),
    { ruleId, elementId, reason: 'Accepted.' },
  ];
  const waivers = [
    ...Object.keys(design.elements).map((id) => waive(UNKNOWN_VALUE_RULE, id)),
    // The placeholder for a volume that is only mounted has one brick.
    ...elementsOf(design, 'gluster-volume')
      .filter((one) => hasPlaceholder(one, 'form'))
      .map(({ id }) => waive('gluster/no-copies', id)),
  ];
  return { ...design, waivers: Object.fromEntries(waivers) };
}
