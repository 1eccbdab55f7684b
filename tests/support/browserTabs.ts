import 'fake-indexeddb/auto';
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { IDBFactory } from 'fake-indexeddb';
import { wrap } from 'idb';
import { vi } from 'vitest';
import { fakeStorage } from './fakeStorage.ts';

/** One load of the app in a tab. Code finds the globals of its page through the asynchronous context in which it runs. */
export interface BrowserPage {
  run<T>(act: () => T): T;
  /** `closed` fires `pagehide`, and the others do not. With `aborted`, running transactions are rolled back. */
  end(how: 'closed' | 'killed' | 'aborted'): void;
}

interface Context {
  isOpen: boolean;
  readonly window: EventTarget;
  readonly session: Storage;
  readonly transactions: Set<IDBTransaction>;
}

const current = new AsyncLocalStorage<Context>();
const { transaction } = IDBDatabase.prototype;

/** Lets the database and the other tabs work for some turns of the event loop. */
export async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn += 1) await new Promise((resolve) => setImmediate(resolve));
}

/**
 * Stubs the globals of a browser with empty storage and a fake clock, and returns a function that opens a page in it.
 * The code of an ended page still runs, but reaches nothing outside that page. Plain HTTP has no Web Locks.
 */
export function startBrowser({ hasLocks }: { readonly hasLocks: boolean }): (session: Storage) => BrowserPage {
  vi.useRealTimers();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: Date.UTC(2026, 0, 1) });
  const { setTimeout } = globalThis;
  const [local, locks] = [fakeStorage(), fakeLocks()];
  vi.stubGlobal('setTimeout', (run, ms) => setTimeout(inPage(run), ms));
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('navigator', hasLocks ? { locks } : {});
  vi.stubGlobal('document', { addEventListener: () => undefined });
  vi.stubGlobal('addEventListener', (type, listener) => page().window.addEventListener(type, listener));
  vi.stubGlobal('BroadcastChannel', fakeChannels());
  for (const [name, storage] of Object.entries({ localStorage: () => local, sessionStorage: () => page().session })) {
    vi.stubGlobal(name, undefined);
    Object.defineProperty(globalThis, name, { get: () => (page().isOpen ? storage() : fakeStorage()) });
  }
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (this: IDBDatabase, ...args) {
    // The fake database starts an upgrade through this method, in any context.
    if (String(args[1]) === 'versionchange') return transaction.apply(this, args);
    const { isOpen, transactions } = page();
    if (!isOpen) throw new Error('The page has ended.');
    const begun = transaction.apply(this, args);
    transactions.add(begun);
    begun.addEventListener('complete', () => transactions.delete(begun));
    return begun;
  });
  return (session) => {
    const context: Context = { isOpen: true, window: new EventTarget(), session, transactions: new Set() };
    return {
      run: (act) => current.run(context, act),
      end: (how) => {
        if (how === 'closed') current.run(context, () => context.window.dispatchEvent(new Event('pagehide')));
        context.isOpen = false;
        for (const running of how === 'aborted' ? context.transactions : []) {
          wrap(running).done.catch(() => undefined);
          running.abort();
        }
        locks.grant();
      },
    };
  };
}

function page(): Context {
  const context = current.getStore();
  if (!context) throw new Error('This code runs in no page.');
  return context;
}

/** Binds a callback to the current page. It is not called once the page has ended. */
function inPage(run: (...args: unknown[]) => unknown) {
  const context = page();
  return AsyncResource.bind((...args) => (context.isOpen ? run(...args) : undefined));
}

function fakeChannels() {
  const listeners = new Map<object, (event: unknown) => void>();
  return class {
    addEventListener(_type, listener) {
      listeners.set(this, inPage(listener));
    }
    postMessage(data) {
      if (!page().isOpen) return;
      for (const [channel, listener] of listeners) if (channel !== this) setImmediate(listener, { data });
    }
  };
}

/** Web Locks without `steal`. The first request for a name holds the lock, and the others wait. */
function fakeLocks() {
  const requests = new Set<{ name: string; owner: Context; start: (() => void) | undefined }>();
  const holderOf = (name) => [...requests].find((one) => one.name === name && one.owner.isOpen);
  const grant = () => {
    for (const one of requests) if (one === holderOf(one.name)) one.start?.();
  };
  const request = async (name, { ifAvailable, signal }, callback) => {
    const [owner, call] = [page(), inPage(callback)];
    await turns(1);
    if (ifAvailable && holderOf(name)) return call(null);
    const own = { name, owner, start: undefined };
    try {
      await new Promise((resolve, reject) => {
        own.start = resolve;
        signal?.throwIfAborted();
        signal?.addEventListener('abort', () => reject(new Error('The request was aborted.')));
        requests.add(own);
        grant();
      });
      return await call({ name });
    } finally {
      requests.delete(own);
      grant();
    }
  };
  return { request, grant, query: async () => ({ held: [...requests].filter((one) => one === holderOf(one.name)) }) };
}
