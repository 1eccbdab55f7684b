import { field } from '#core/model/field.ts';
import type { Normalized } from '#core/model/valueFormat.ts';
import { z } from '#core/schema.ts';
import { hostNameFormat, Network, Server, subnetFormat } from '#kinds/common/index.ts';

/** A text with the schema and the notation of an element's field. The rules check its content, in `wizardVerdict`. */
function textLike(schema: z.ZodType | undefined, format: (text: string) => Normalized): z.ZodString {
  return (schema as z.ZodString).overwrite((text) => format(text.trim()).text);
}

/** The wizard parameter for the number of servers, from `least` to `most`. */
export function serverCount(least: number, most: number, usual = least) {
  return field(z.int().min(least).max(most).default(usual), { label: 'Servers', help: `${least} to ${most}.` });
}

/** The wizard parameter for the names of the first servers. The others get generated names. */
export const hostNames = field(z.array(textLike(Server.fields['hostName'], hostNameFormat).min(1)).default([]), {
  label: 'Hostnames',
  help: 'Names for the first servers. The remaining servers continue the numbering or are named automatically.',
});

/** The wizard parameter for the subnet of a network that the design does not have yet. */
export function subnet(label: string, cidr: string) {
  return field(textLike(Network.fields['cidr'], subnetFormat).default(cidr), {
    label,
    help: 'Used only if the design does not have such a network yet.',
  });
}

/** Size of each data disk, in bytes. */
export const diskSize = field(
  z
    .int()
    .min(1)
    .default(500 * 1024 ** 3),
  { label: 'Data disk size', unit: 'bytes' },
);
