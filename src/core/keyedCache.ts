/** Returns the value of an owner, and computes it again if the key differs from that of the previous call. */
export type KeyedCache<Owner, Value> = (owner: Owner, key: readonly unknown[], compute: () => Value) => Value;

/** Holds one value for each owner that is in use. The entries of a key are compared by identity. */
export function createKeyedCache<Owner extends object, Value>(): KeyedCache<Owner, Value> {
  const entries = new WeakMap<Owner, { readonly key: readonly unknown[]; readonly value: Value }>();
  return (owner, key, compute) => {
    const entry = entries.get(owner);
    if (entry?.key.length === key.length && entry.key.every((one, at) => one === key[at])) return entry.value;
    const value = compute();
    entries.set(owner, { key, value });
    return value;
  };
}
