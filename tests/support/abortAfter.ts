import { vi } from 'vitest';

/** Lets the next IndexedDB request of this sort succeed, and then aborts its transaction, as a browser does if it cannot commit. */
export function abortAfter(method: 'get' | 'getAllKeys' | 'delete'): void {
  const spy = vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (this: IDBObjectStore, key) {
    spy.mockRestore();
    const request = this[method](key);
    request.addEventListener('success', () => this.transaction.abort());
    return request;
  });
}
