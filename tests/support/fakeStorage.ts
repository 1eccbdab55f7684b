/** Like the browser's, it has its items as own properties. */
class FakeStorage {
  getItem(key) {
    return this[key] ?? null;
  }
  setItem(key, text) {
    this[key] = text;
  }
  removeItem(key) {
    Reflect.deleteProperty(this, key);
  }
}

/** An empty local or session storage. */
export function fakeStorage(): Storage {
  return new FakeStorage() as unknown as Storage;
}
