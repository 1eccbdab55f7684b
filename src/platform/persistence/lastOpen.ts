const KEY = 'quorate-open';

/** The design that this tab had open before a reload, or else the one opened last in this browser. */
export function lastOpenId(): string | undefined {
  try {
    return sessionStorage.getItem(KEY) ?? localStorage.getItem(KEY) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Remembers which design this tab has open. */
export function rememberOpen(id: string): void {
  try {
    sessionStorage.setItem(KEY, id);
    localStorage.setItem(KEY, id);
  } catch {
    // Without storage there is no design to restore.
  }
}

/** The position of the view that this tab showed of a design. */
export function lastView(id: string): number {
  try {
    return Number(sessionStorage.getItem(`${KEY}-view-${id}`));
  } catch {
    return 0;
  }
}

export function rememberView(id: string, position: number): void {
  try {
    sessionStorage.setItem(`${KEY}-view-${id}`, String(position));
  } catch {
    // The design then opens with its first view.
  }
}
