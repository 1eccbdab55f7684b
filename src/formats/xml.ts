/** Control characters, unpaired surrogates, U+FFFE and U+FFFF. */
const NOT_IN_XML = /[^\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

/** Text inside a double-quoted XML attribute (XML 1.0, 2.4); characters that XML cannot hold become U+FFFD. */
export function quoteXml(text: string): string {
  const escaped = text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replace(/[\t\n\r]/g, (char) => `&#${char.charCodeAt(0)};`);
  return escaped.replace(NOT_IN_XML, '\uFFFD');
}
