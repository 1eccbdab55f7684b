/** Computes a value on first use and caches it. */
export function once<T>(compute: () => T): () => T {
  let cached: { readonly value: T } | undefined;
  return () => (cached ??= { value: compute() }).value;
}

const STATE = Symbol('lazy');

interface Lazy {
  readonly [STATE]: {
    readonly properties: Readonly<Record<string, () => unknown>>;
    readonly values: Map<string, unknown>;
  };
}

/** Objects with the same keys share their getters. With getters of its own, each would be a slow dictionary in V8. */
const descriptorOf = memoizeText((key): PropertyDescriptor => ({
  enumerable: true,
  get(this: Lazy): unknown {
    const { properties, values } = this[STATE];
    let value = values.get(key);
    if (value === undefined && !values.has(key)) values.set(key, (value = properties[key]?.()));
    return value;
  },
}));

/** An object whose properties are each computed on first use and then cached. Spreading it computes all of them. */
export function lazyObject<T extends object>(properties: { readonly [K in keyof T]: () => T[K] }): T {
  const object = Object.defineProperty({}, STATE, { value: { properties, values: new Map() } });
  for (const key of Object.keys(properties)) Object.defineProperty(object, key, descriptorOf(key));
  return object as T;
}

/** Caches a function's result for each argument object, until that object is garbage collected. */
export function memoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const cache = new WeakMap<K, V>();
  return (key) => {
    let value = cache.get(key);
    if (value === undefined && !cache.has(key)) cache.set(key, (value = compute(key)));
    return value as V;
  };
}

const RECENT = 8;

/** Like `memoize`, but it keeps only the results of recent arguments: at least `RECENT`, and at most twice as many. */
export function memoizeRecent<K extends object, V extends object>(compute: (key: K) => V): (key: K) => V {
  let [newer, older, size] = [new WeakMap<K, V>(), new WeakMap<K, V>(), 0];
  return (key) => {
    const known = newer.get(key);
    if (known) return known;
    const value = older.get(key) ?? compute(key);
    if (size === RECENT) [newer, older, size] = [new WeakMap(), newer, 0];
    newer.set(key, value);
    size += 1;
    return value;
  };
}

/**
 * Caches a function's result for each text. It keeps at least the `size` most recently used results, and at most twice as many.
 * The default exceeds the number of addresses in the largest design.
 */
export function memoizeText<V>(compute: (text: string) => V, size = 20_000): (text: string) => V {
  let [newer, older] = [new Map<string, V>(), new Map<string, V>()];
  return (text) => {
    const known = newer.get(text);
    if (known !== undefined || newer.has(text)) return known as V;
    const value = older.has(text) ? (older.get(text) as V) : compute(text);
    if (newer.size >= size) [newer, older] = [new Map(), newer];
    newer.set(text, value);
    return value;
  };
}

/** Caches the results of a function for each owner object, held weakly, and each further argument. */
export function memoizeFor<Owner extends object, Key, V>(
  compute: (owner: Owner, key: Key) => V,
): (owner: Owner, key: Key) => V {
  const cacheOf = memoize((_owner: Owner) => new Map<Key, V>());
  return (owner, key) => {
    const cache = cacheOf(owner);
    let value = cache.get(key);
    if (value === undefined && !cache.has(key)) cache.set(key, (value = compute(owner, key)));
    return value as V;
  };
}
