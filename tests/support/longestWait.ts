/** Only ends a wait that hangs. The longest real ones take about 15 s, and a busy machine can be four times as slow. */
export const LONGEST_WAIT_MS = 180_000;
