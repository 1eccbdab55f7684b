import { expect, test } from 'vitest';
import { serializeBackup, readBackup, type BackupEntry } from './backupFile.ts';

const PLENTY = 1_000_000;

function design(title: string, versions: number): BackupEntry {
  const kept = Array.from({ length: versions }, (_, at) => ({ text: `${title} ${at}`, at, label: 'x'.repeat(400) }));
  return { title, text: `{"title":"${title}"}`, at: 5, versions: kept };
}

test('what is printed is read again', () => {
  const read = readBackup(serializeBackup([design('mail', 2), design('files ü', 0)], PLENTY) ?? '');
  expect(read.ok && read.value.map(({ title, versions }) => [title, versions.length])).toEqual([
    ['mail', 2],
    ['files ü', 0],
  ]);
  expect(read.ok && read.value[0]?.versions[0]?.label).toHaveLength(300);
});

test('versions are left out where the file would grow too large, designs never', () => {
  const designs = [design('mail', 5), design('files', 5)];
  const bare = serializeBackup(
    designs.map((one) => ({ ...one, versions: [] })),
    PLENTY,
  );
  const limit = (bare?.length ?? 0) + 1_000;
  const file = serializeBackup(designs, limit) ?? '';
  expect(file.length).toBeLessThanOrEqual(limit);
  const read = readBackup(file);
  expect(read.ok && read.value.map(({ versions }) => versions.length)).toEqual([2, 0]);
  expect(serializeBackup(designs, 20)).toBeUndefined();
});

test.each([
  ['noise', 'hello'],
  ['another JSON', '{"format":"cluster-design"}'],
  ['a newer backup', '{"format":"quorate-backup","version":2,"designs":[]}'],
  ['an unknown field', '{"format":"quorate-backup","version":1,"designs":[],"run":"x"}'],
  ['a prototype', '{"format":"quorate-backup","version":1,"designs":[],"__proto__":{"polluted":true}}'],
  [
    'a design that is no text',
    '{"format":"quorate-backup","version":1,"designs":[{"title":"x","text":{},"at":1,"versions":[]}]}',
  ],
  [
    'a time of another world',
    '{"format":"quorate-backup","version":1,"designs":[{"title":"x","text":"","at":-1,"versions":[]}]}',
  ],
  [
    'too many designs',
    JSON.stringify({
      format: 'quorate-backup',
      version: 1,
      designs: Array.from({ length: 1_001 }, () => ({ title: '', text: '', at: 1, versions: [] })),
    }),
  ],
])('%s is refused', (_what, file) => {
  const read = readBackup(file);
  expect(read).toMatchObject({ ok: false, error: expect.stringContaining('not a Quorate backup') as unknown });
  expect(({} as Record<string, unknown>)['polluted']).toBeUndefined();
});

test('no limit is exceeded, and designs that fit exactly are written', () => {
  const designs = [design('ü', 3)];
  const sizeAt = (limit) => Buffer.byteLength(serializeBackup(designs, limit) ?? '');
  const bare = Buffer.byteLength(serializeBackup([design('ü', 0)], PLENTY));
  expect([sizeAt(bare - 1), sizeAt(bare)]).toEqual([0, bare]);
  expect(sizeAt(sizeAt(PLENTY) - 1)).toBeLessThan(sizeAt(PLENTY));
  // Each version is counted with a comma, which the first one lacks.
  expect(sizeAt(sizeAt(PLENTY) + 1)).toBe(sizeAt(PLENTY));
});

test.each([
  ['hello', /damaged\.$/],
  ['{"format":', /damaged, at line 1/],
  ['[]', /damaged \(whole file: /],
  ['{"format":"quorate-backup","version":1,"designs":[5]}', /damaged \(designs\/0: /],
])('the error for %s names the place, if it has one', (file, place) => {
  expect(readBackup(file).error).toMatch(place);
});

test('named versions are never left out, however many there are', () => {
  const { versions, ...mail } = design('mail', 45);
  const named = versions.slice(5).map((one) => ({ ...one, label: 'Edit', name: `Release ${one.at}` }));
  const limit = serializeBackup([{ ...mail, versions: named }], PLENTY).length;
  const all = [{ ...mail, versions: [...versions.slice(0, 5), ...named] }];
  expect(readBackup(serializeBackup(all, limit)).value[0].versions).toEqual(named);
  expect(serializeBackup(all, limit - 1)).toBeUndefined();
});
