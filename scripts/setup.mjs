// npm runs this before the scripts that call a tool directly, so that they work in a fresh clone.
import { installDependencies } from './install.mjs';

if (!(await installDependencies())) process.exitCode = 1;
