import { formatDateTime } from './formatDateTime.ts';

/**
 * A time in milliseconds since 1970 as one speaks of it at `now`: "Today, 12:03", "Yesterday, 12:03", else the date. Both
 * are written as in a locale, default that of the browser.
 */
export function formatRelativeTime(at: number, now = Date.now(), locale?: string): string {
  const days = Math.round((startOfDay(at) - startOfDay(now)) / 86_400_000);
  if (days < -1 || days > 0) return formatDateTime(at, locale);
  return `${days === 0 ? 'Today' : 'Yesterday'}, ${new Date(at).toLocaleTimeString(locale, { timeStyle: 'short' })}`;
}

function startOfDay(at: number): number {
  return new Date(at).setHours(0, 0, 0, 0);
}
