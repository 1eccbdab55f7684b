import { setFlagsFromString } from 'node:v8';
import { run } from './run.ts';

// A command ends before deep inlining pays off, and the compiler's thread competes with it for a core.
setFlagsFromString('--max-inlined-bytecode-size=60 --max-inlined-bytecode-size-cumulative=100');

// A closed pipe must not end the process in the middle of its work. `writeOutput` reports the errors that matter.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);

process.exitCode = await run(process.argv.slice(2), process);
