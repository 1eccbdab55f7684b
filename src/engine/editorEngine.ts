import { kinds } from '../kinds/index.ts';
import { templates } from '../templates/basic/index.ts';
import { createEngine, type Engine } from './createEngine.ts';

/** The engine for code that edits and draws, but reads no findings. */
export const engine: Engine = createEngine(kinds, templates);
