/** Two stems and a suffix fit into the 255 bytes of a file name, also where macOS decomposes the letters. */
const MAX_BYTES = 100;
const MAX_LETTERS = 60;

/** Windows reserves these names for devices, with any extension. */
const DEVICE = /^(?:con|prn|aux|nul|(?:com|lpt)[\d¹²³])$/;

/**
 * A title as the name of a download, without extension: its letters and digits in lower case, in any script, joined by "-".
 * Paths inside an archive use `slugOf`, because shells and scripts read them.
 */
export function downloadStem(title: string, otherwise = 'design'): string {
  const plain = title
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .toLowerCase()
    .normalize('NFC');
  const letters = [...plain.replace(/[^\p{L}\p{N}\p{M}]+/gu, '-')].slice(0, MAX_LETTERS);
  while (new Blob([letters.join('').normalize('NFD')]).size > MAX_BYTES) letters.pop();
  const stem = letters.join('').replace(/^[-\p{M}]+|-$/gu, '') || otherwise;
  return DEVICE.test(stem) ? `${stem}-${otherwise}` : stem;
}
