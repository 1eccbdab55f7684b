import { run } from './run.ts';

// A closed pipe must not end the process in the middle of its work. `writeOutput` reports the errors that matter.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);

process.exitCode = await run(process.argv.slice(2), process);
