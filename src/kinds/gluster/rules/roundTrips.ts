/** Milliseconds of a round trip above which synchronous copies of small files are slow; heuristic. */
export const HIGH_LATENCY_MS = 5;

/** Milliseconds above which they are not bearable; Red Hat allows 10 ms between the sites of a stretched cluster. */
export const MAX_LATENCY_MS = 10;
