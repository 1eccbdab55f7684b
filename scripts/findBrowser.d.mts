/** A Chromium of this machine, or undefined. */
export function findBrowser(): string | undefined;

/** A Firefox of this machine, or undefined. */
export function findFirefox(): string | undefined;

/** The WebDriver server of WebKitGTK, or undefined. */
export function findWebKit(): string | undefined;
