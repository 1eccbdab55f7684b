import { vi } from 'vitest';

/** Lets the next IndexedDB request of this sort succeed, and then aborts its transaction, as a browser does if it cannot commit. */
export function abortAfter(method: 'get' | 'put' | 'delete'): void {
  const spy = vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (this: IDBObjectStore, ...args) {
    spy.mockRestore();
    const request = this[method](...args);
    request.addEventListener('success', () => this.transaction.abort());
    return request;
  });
}
