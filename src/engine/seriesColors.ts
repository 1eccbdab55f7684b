import { bySiblingOrder, type DesignIndex } from '../core/model/designIndex.ts';
import type { DrawContext, Kind } from '../kinds/contract/kind.ts';

/** Numbers the elements that have a color of their own, by type and then in sibling order. The indexes cover one design. */
export function seriesColors(kinds: readonly Kind[], indexes: readonly DesignIndex[]): DrawContext['colorOf'] {
  const colored = kinds
    .flatMap((kind) => kind.coloredTypes ?? [])
    .flatMap((type) => [...new Set(indexes.flatMap((index) => index.all(type)))].sort(bySiblingOrder));
  const colors = new Map(colored.map(({ id }, at) => [id, at]));
  return (id) => colors.get(id ?? '') ?? 0;
}
