/** The version of Quorate: that of package.json, to which a test holds it. */
export const VERSION = '0.2.0';
