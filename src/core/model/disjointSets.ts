/** A union-find structure over strings. */
export interface DisjointSets {
  join(a: string, b: string): void;
  /** The representative of the set; a string that was never joined represents itself. */
  find(id: string): string;
}

export function createDisjointSets(): DisjointSets {
  const parents = new Map<string, string>();
  const find = (id: string): string => {
    let root = id;
    for (let parent = parents.get(root); parent !== undefined; parent = parents.get(root)) root = parent;
    if (root !== id) parents.set(id, root);
    return root;
  };
  return {
    find,
    join: (a, b) => {
      const [first, second] = [find(a), find(b)];
      if (first !== second) parents.set(second, first);
    },
  };
}
