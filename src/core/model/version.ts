/** The version of Quorate. A test checks that it matches package.json. */
export const VERSION = '0.6.0';
