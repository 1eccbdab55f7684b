/** A name for script output. Line breaks, control characters and bidirectional controls become spaces. */
export function singleLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, ' ');
}
