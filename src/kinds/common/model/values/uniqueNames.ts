/** Makes names unique. A duplicate, or a name in `taken`, becomes the first unused of `<name>_2`, `<name>_3` … */
export function uniqueNames(taken: Iterable<string> = []): (wanted: string) => string {
  const used = new Set(taken);
  const counts = new Map<string, number>();
  return (wanted) => {
    let free = wanted;
    let count = counts.get(wanted) ?? 1;
    while (used.has(free)) free = `${wanted}_${(count += 1)}`;
    counts.set(wanted, count);
    used.add(free);
    return free;
  };
}
