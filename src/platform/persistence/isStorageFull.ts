/** Whether a write has failed for lack of space, and not because the browser refuses storage. */
export function isStorageFull(error: unknown): boolean {
  return error instanceof DOMException && /quota/i.test(error.name);
}
