import { z } from '#core/schema.ts';
import type { Rankings } from '#diagram/layout/layout.ts';

/** The maximum number of characters stored. It leaves room in local storage for the backup copies of designs. */
const MAX_LENGTH = 100_000;

const entries = z.array(z.tuple([z.string(), z.array(z.array(z.int()))]));

/** Serializes rankings as JSON, omitting any that exceed the size limit. */
export function serializeRankings(rankings: Rankings): string {
  let length = 0;
  const lines = [...rankings]
    .map((entry) => JSON.stringify(entry))
    .filter((line) => (length += line.length + 2) <= MAX_LENGTH);
  return `[\n${lines.join(',\n')}\n]\n`;
}

/** Reads a result of `serializeRankings`. A damaged text is ignored, and so is a ranking that lacks a node of its graph. */
export function readRankings(text: string): Rankings {
  try {
    const all = entries.safeParse(JSON.parse(text)).data ?? [];
    return new Map(
      all.filter(
        ([dot, ranking]) =>
          ranking
            .flat()
            .sort((a, b) => a - b)
            .join() === dot.match(/(?<=;)\d+(?=;)/g)?.join(),
      ),
    );
  } catch {
    return new Map();
  }
}
