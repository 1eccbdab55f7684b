import { kinds } from '../kinds/index.ts';
import { templates } from '../templates/basic/index.ts';
import { createEngine, type Engine } from './createEngine.ts';

/** The engine with all kinds and templates, shared by browser, command line and tests. */
export const engine: Engine = createEngine(kinds, templates);
