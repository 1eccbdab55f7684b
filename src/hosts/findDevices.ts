import type { SheetRow } from './sheet.ts';
import { looksLikeOs } from './sheetTexts.ts';

/** The titles of columns that state what a row is, and of those that only suggest it. */
const TYPE_TITLE =
  /^(?:(?:device|asset|ci|hardware|hw|equipment|host|object|item|node|system|geräte) ?)?(?:type?|class|category|kategorie|kind|art)$/;
const HINT_TITLE =
  /^(?:(?:device|asset|hardware|hw) ?)?(?:|role|rolle|function|purpose|element|group|modell?|product|vendor|manufacturer|make|os|operating system|platform|firmware)$/;
const NOTE_TITLE = /^(?:description|notes?|comments?|remarks?)$/;

/** What no server is. */
const HARDWARE = String.raw`switch|e?pdu|ups|usv|power (?:strip|distribution unit)|patch ?panel|filer|array|shelf|jbod|enclosure|chassis|printer|access point|tape library|console server`;
/** What is an appliance, or else the role of a server. */
const APPLIANCE = String.raw`nas|san|router|firewall|load[ -]?balancer|appliance|leaf|spine`;
const DEVICE = new RegExp(String.raw`(?:^|[\s/_-])(?:${HARDWARE}|${APPLIANCE})(?:e?s)?(?: \(.*\)|:)?$`, 'i');
const SHORT_NOTE = new RegExp(String.raw`^(?!(?:on|to|via|no|behind|needs|has) )(?:\S+ )?(?:${HARDWARE})$`, 'i');
/** The systems and product lines of switches, firewalls, filers and power equipment. */
const PRODUCT =
  /\b(?:nx-?os|ios[ -]x[er]|cisco ios|junos|juniper|arista|arubaos|procurve|comware|cumulus|routeros|mikrotik|fabric os|brocade|catalyst|nexus ?\d+\w*|powerswitch|fortios|fortigate|pan-os|big-ip|ontap|netapp|onefs|isilon|powerstore|synology|qnap|truenas|apc|eaton|raritan)\b/i;
const SERVER = /(?<!console )\b(?:servers?|vm|virtual machine|host|node|blade|hypervisor)\b/i;
/** Beside "Server", these types are not servers. */
const OTHER_CLASS = /^(?:network(?:ing)?|storage|power)(?: (?:device|equipment|system|gear))?s?:?$/i;
const DEVICE_NAME = /(?:^|-)(?:sw|switch|pdu|ups)(?:\d+[a-z]?)?(?:-|$)/i;

/**
 * Finds the rows that are switches, PDUs, filers or other devices, each with the text that shows it. A type decides. A role, model, system,
 * heading or hostname counts unless the row has the type or the OS of a server.
 */
export function findDevices(
  rows: readonly SheetRow[],
  titles: readonly string[],
  { hostAt, isHost }: { readonly hostAt: number; isHost(this: void, row: SheetRow): boolean },
): ReadonlyMap<SheetRow, string> {
  const words = titles.map((title) => title.toLowerCase().replace(/[\s_.-]+/g, ' '));
  const cellsOf = ({ values }: SheetRow, title: RegExp): string[] =>
    values.filter((_, at) => at !== hostAt && title.test(words[at] ?? ''));
  const listsServers = rows.some((row) => cellsOf(row, TYPE_TITLE).some((text) => SERVER.test(text)));
  const isDevice = (text: string): boolean => DEVICE.test(text) || PRODUCT.test(text);
  const found = new Map<SheetRow, string>();
  let headings: readonly string[] = [];
  for (const row of rows) {
    if (!isHost(row)) {
      const texts = row.values.filter(Boolean);
      if (texts.length === 1) headings = texts.filter((text) => !SERVER.test(text));
      continue;
    }
    const [types, hints] = [cellsOf(row, TYPE_TITLE), cellsOf(row, HINT_TITLE)];
    const name = row.values[hostAt] ?? '';
    const isServer = [...types, ...hints].some((text) => !isDevice(text) && (SERVER.test(text) || looksLikeOs(text)));
    const suggested =
      [...hints, ...headings].find(isDevice) ??
      (listsServers ? types.find((text) => OTHER_CLASS.test(text)) : undefined) ??
      cellsOf(row, NOTE_TITLE).find((text) => SHORT_NOTE.test(text)) ??
      (DEVICE_NAME.test(name.split('.')[0] ?? '') ? 'by its name' : undefined);
    const evidence = types.find(isDevice) ?? (isServer ? undefined : suggested);
    if (evidence !== undefined) found.set(row, evidence);
  }
  return found;
}
