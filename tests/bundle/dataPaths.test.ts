import { describe, expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { ties } from '../support/dataTies.ts';
import { variants } from '../variants/index.ts';

// Files in which two disks, names or hosts have changed places are accepted by every tool, and lose data.
const printed = variants.map(({ title, design }) => {
  const analysis = engine.analyze(design());
  const files = generator.configs(analysis).map(({ path, lines }) => ({
    path,
    text: lines.map(({ text }) => `${text}\n`).join(''),
  }));
  return { title, index: analysis.index, files };
});

describe.each(ties)('$what', ({ found, meant }) => {
  const cases = printed.flatMap(({ title, index, files }) => {
    const wanted = [...new Set(meant(index, files))].sort();
    return wanted.length > 0 ? [{ title, wanted, text: [...new Set(found(files, index))].sort() }] : [];
  });
  test.each(cases)('$title', ({ text, wanted }) => expect(text).toEqual(wanted));
});
