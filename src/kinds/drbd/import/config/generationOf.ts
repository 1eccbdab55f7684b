import type { SourceLine } from '#core/model/imported.ts';
import { settingOf } from '#formats/config/source.ts';
import { allOptionsOf } from '#formats/drbd/effectiveSettings.ts';
import type { Definition } from './definitions.ts';

/** The first line that only DRBD 9 accepts. */
export function firstDrbd9OnlyLine(definition: Definition): SourceLine | undefined {
  const { hosts, connections } = definition;
  const option = allOptionsOf(definition).find(
    ({ section, name }) =>
      (section === 'net' && name === 'fencing') || /^(?:quorum|on-no-quorum|auto-promote)$/.test(name),
  );
  return (hosts.find(({ nodeId }) => nodeId)?.nodeId ?? connections[0] ?? option ?? hosts[2])?.at;
}

/** The first line that only DRBD 8 accepts. */
export function firstDrbd8OnlyLine(definition: Definition): SourceLine | undefined {
  return allOptionsOf(definition).find(({ section, name }) => section === 'disk' && name === 'fencing')?.at;
}

/** The DRBD version that a definition requires, with the line that shows it. Many definitions are valid for both 8.4 and 9. */
export function generationOf(
  definition: Definition,
): { readonly value: '8.4' | '9'; readonly at: SourceLine } | undefined {
  const handler = settingOf(definition.options, 'fence-peer');
  const of9 = firstDrbd9OnlyLine(definition);
  const of8 = firstDrbd8OnlyLine(definition);
  if (of9) return { value: '9', at: of9 };
  if (of8) return { value: '8.4', at: of8 };
  return handler?.value.includes('crm-fence-peer.9.sh') ? { value: '9', at: handler.at } : undefined;
}
