import { defaultSubnet, narrowestSubnet, nextAddressAfter, nextSubnet } from '../network/addressAllocation.ts';
import { isHostName } from '../network/isHostName.ts';
import { isIpAddress } from '../network/isIpAddress.ts';
import { parseSubnet } from '../network/subnet.ts';

/** Matches identifiers that the manufacturer assigns (WWPN, WWID). */
const GIVEN = /^([0-9a-f]{2}:){7}[0-9a-f]{2}$|^(0x|naa\.|eui\.)?[0-9a-f]{16,}$/i;

const MAX_TRIED = 10_000;

/**
 * The next value in a series for which `isFree` holds: alice, alice2; /dev/vdb, /dev/vdc; 10.1.1.31, 10.1.1.32; /srv/mail, /srv/mail-2. Undefined
 * if none can be generated, as for a WWN. An address stays in the narrowest of the design's `subnets` that contains it; a new subnet overlaps none
 * of them.
 */
export function nextFreeValue(
  text: string,
  isFree: (candidate: string) => boolean,
  subnets: readonly string[] = [],
): string | undefined {
  if (GIVEN.test(text) || text === '') return undefined;
  if (isIpAddress(text)) {
    return nextAddressAfter(text, narrowestSubnet(text, subnets) ?? defaultSubnet(text) ?? '', isFree);
  }
  if (parseSubnet(text)) return nextSubnet(text, subnets);
  const disks = diskNameSeries(text);
  if (disks) return disks.find(isFree);
  const domain = isHostName(text) && !/^(iqn|eui|naa)\./.test(text) ? /\..*/.exec(text)?.[0] : undefined;
  if (domain === undefined) return nextNumbered(text, isFree);
  const label = nextNumbered(text.slice(0, -domain.length), (candidate) => isFree(`${candidate}${domain}`));
  return label === undefined ? undefined : `${label}${domain}`;
}

function nextNumbered(text: string, isFree: (candidate: string) => boolean): string | undefined {
  const [, stem = text, digits = ''] = /^(.*?)(\d*)$/s.exec(text) ?? [];
  const gap = digits === '' && !/^[A-Za-z]+$/.test(text) ? '-' : '';
  const first = digits === '' ? 2 : Number(digits) + 1;
  for (let count = 0; count < MAX_TRIED; count += 1) {
    const candidate = `${stem}${gap}${String(first + count).padStart(digits.length, '0')}`;
    if (isFree(candidate)) return candidate;
  }
  return undefined;
}

/** The other data disk names in the series of a device such as /dev/vdb. Undefined for other names. */
export function diskNameSeries(device: string): readonly string[] | undefined {
  const stem = /^(\/dev\/[vsx]+d)[a-z]$/.exec(device)?.[1];
  return stem === undefined ? undefined : [...'bcdefghijklmnopqrstuvwxyz'].map((letter) => `${stem}${letter}`);
}
