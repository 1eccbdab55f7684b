export function canInstallPackages(): boolean;
export function installPackages(packages: readonly string[]): Promise<void>;
export function bootLinks(etc: string): Set<string>;
export function disableNewServices(etc: string, before: ReadonlySet<string>): string[];
