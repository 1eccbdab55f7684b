/**
 * The oldest supported browsers, by their names in Vite and in MDN's compatibility data. The build targets them, and
 * tests/browsers checks the built page and the manual against them.
 */
export const BROWSERS = { chrome: '111', edge: '111', firefox: '128', safari: '16.4' } as const;
