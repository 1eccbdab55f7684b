/** A time in milliseconds since 1970 as a locale writes it, default that of the browser: "23 Nov 2026, 12:03". */
export function formatDateTime(at: number, locale?: string): string {
  return new Date(at).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' });
}
