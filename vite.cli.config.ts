import { execFileSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { defineConfig, type EnvironmentOptions, type Plugin } from 'vite';
import manifest from './package.json' with { type: 'json' };

/** Lets the command be started without naming node. */
function executable(): Plugin {
  return {
    name: 'executable',
    applyToEnvironment: ({ name }) => name === 'cli',
    writeBundle: ({ dir }) => chmodSync(`${dir}/quorate.js`, 0o755),
  };
}

/** Writes the type declarations of the API. They refer to no other file of the source. */
function declarations(): Plugin {
  return {
    name: 'declarations',
    applyToEnvironment: ({ name }) => name === 'api',
    writeBundle: ({ dir }) => {
      const flags = '--ignoreConfig --declaration --emitDeclarationOnly --noResolve --noCheck --rootDir src/api';
      const files = ['index', 'types', 'errors'].map((name) => `src/api/${name}.ts`);
      const args = ['node_modules/typescript/bin/tsc', ...flags.split(' '), '--outDir', `${dir}`, ...files];
      execFileSync(process.execPath, args, { stdio: ['ignore', 2, 2] });
    },
  };
}

/** A build for Node.js with everything in it, except the package's `dependencies`, which only PNG output needs. */
function forNode(
  input: string,
  outDir: string,
  output: { entryFileNames: string; banner?: string; codeSplitting?: boolean },
): EnvironmentOptions {
  return {
    consumer: 'server',
    // The CommonJS build of jsonc-parser requires its parts at run time, and cannot be bundled.
    resolve: { noExternal: true, mainFields: ['module', 'main'] },
    build: {
      ssr: input,
      target: 'node26',
      outDir,
      emptyOutDir: true,
      minify: false,
      license: { fileName: 'third-party-licenses.md' },
      rolldownOptions: {
        external: [...builtinModules, /^node:/, ...Object.keys(manifest.dependencies)],
        output: { format: 'es', codeSplitting: false, chunkFileNames: '[name]-[hash].js', ...output },
      },
    },
  };
}

/** Builds the command into dist/cli and the API into dist/api. */
export default defineConfig({
  plugins: [executable(), declarations()],
  publicDir: false,
  environments: {
    cli: forNode('src/cli/main.ts', 'dist/cli', {
      entryFileNames: 'quorate.js',
      banner: '#!/usr/bin/env node',
      codeSplitting: true,
    }),
    api: forNode('src/api/index.ts', 'dist/api', { entryFileNames: 'index.js' }),
  },
  builder: {
    buildApp: async (builder) => {
      for (const [name, environment] of Object.entries(builder.environments)) {
        if (name === 'cli' || name === 'api') await builder.build(environment);
      }
    },
  },
});
