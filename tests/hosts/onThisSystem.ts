import type { Design } from '../../src/core/model/design.ts';

/** The design for the system whose tools the tests install. The preflight script refuses any other. */
export function onThisSystem(design: Design): Design {
  return { ...design, targetOs: 'debian-12' };
}
