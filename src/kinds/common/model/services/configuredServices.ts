import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Service } from '../elements/index.ts';

/** The services that the bundle installs and starts: all but those that other software fails over. */
export const configuredServices = memoize((index: DesignIndex): readonly Service[] =>
  index.all(Service).filter(isConfigured),
);

export function isConfigured({ failoverBy }: Service): boolean {
  return failoverBy === undefined;
}
