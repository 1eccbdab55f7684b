import { chmodSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { expect } from 'vitest';
import { fixable, template, test } from './quorate.ts';

const FIXED = /"protocol": "C"/;

test('--fix finishes when the reader of its output has gone', ({ folder }) => {
  folder.write('d.json', fixable());
  expect(folder.sh('quorate check d.json --fix 2>&1 | true; exit "${PIPESTATUS[0]}"').status).toBe(0);
  expect(folder.read('d.json')).toBe(template('drbd-dual-primary'));
});

test('a write that fails leaves the old file, and nothing else', ({ folder }) => {
  folder.write('d.json', fixable());
  const run = folder.sh('ulimit -f 4; quorate check d.json --fix');
  expect(run).toEqual({ status: 2, out: '', err: 'quorate: d.json: the file size limit is exceeded.\n' });
  expect(folder.read('d.json')).toBe(fixable());
  expect(folder.sh('ulimit -f 4; quorate new san -o a/b/new.json').status).toBe(2);
  expect(folder.list()).toEqual(['d.json']);
});

test('a bundle that fails leaves nothing behind', ({ folder }) => {
  folder.write('d.json', template('nas'));
  const run = folder.sh(
    'mkdir empty; ulimit -f 4; for o in a/b empty b.zip; do quorate bundle d.json -o $o; echo $?; done',
  );
  expect(run.out).toBe('2\n2\n2\n');
  expect([folder.list(), folder.list('empty')]).toEqual([['d.json', 'empty'], []]);
});

test('a bundle fills the working directory, and creates parent folders', async ({ folder, quorate }) => {
  folder.write('d.json', template('nas'));
  await quorate('bundle d.json -o a/b/');
  const run = folder.sh('mkdir c && cd c && quorate bundle ../d.json -o . && diff -r . ../a/b && ls');
  expect(run).toMatchObject({ status: 0, out: expect.stringContaining('MANIFEST.sha256') });
});

test('--fix follows a symbolic link and keeps mode, encoding and line ends', async ({ folder, quorate }) => {
  const windows = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
  folder.write('d.json', windows(fixable()));
  chmodSync(folder.path('d.json'), 0o640);
  folder.sh('mkdir sub; ln -s ../d.json sub/link');
  expect((await quorate('check sub/link --fix')).status).toBe(0);
  expect(lstatSync(folder.path('sub/link')).isSymbolicLink()).toBe(true);
  expect(statSync(folder.path('d.json')).mode & 0o777).toBe(0o640);
  expect(readFileSync(folder.path('d.json'))).toEqual(windows(template('drbd-dual-primary')));
});

test('--fix keeps an access control list', ({ folder }) => {
  folder.write('d.json', fixable());
  // user::rw-, user:1234:rw-, group::---, mask::rw-, other::---, as Linux stores it.
  const acl = '0200000001000600ffffffff02000600d204000004000000ffffffff10000600ffffffff20000000ffffffff';
  const run = folder.sh(`set -e
    python3 -c "import os; os.setxattr('d.json', 'system.posix_acl_access', bytes.fromhex('${acl}'))"
    quorate check d.json --fix > /dev/null
    python3 -c "import os; print(os.getxattr('d.json', 'system.posix_acl_access').hex())"`);
  expect(run.out).toBe(`${acl}\n`);
  expect(folder.read('d.json')).toMatch(FIXED);
});

test('--fix with nothing to fix writes nothing, except to a separate output file', async ({ folder, quorate }) => {
  const compact = JSON.stringify(JSON.parse(template('nas')));
  folder.write('d.json', compact);
  const { ino, mtimeMs } = statSync(folder.path('d.json'));
  expect((await quorate('check d.json --fix -o ./d.json')).status).toBe(0);
  expect((await quorate('check d.json --fix -o copy.json')).status).toBe(0);
  expect((await quorate('check d.json --fix')).err).toContain('No safe fixes are available');
  expect(statSync(folder.path('d.json'))).toMatchObject({ ino, mtimeMs, size: compact.length });
  expect(folder.read('copy.json')).toBe(template('nas'));
});

test('a duplicate key is an error, and --fix erases neither value', async ({ folder, quorate }) => {
  const text = fixable().replace('"elements": {', '"elements": {\n"server-bob": { "name": "Backup" },');
  folder.write('d.json', text);
  expect(await quorate('check d.json --fix')).toMatchObject({
    status: 2,
    err: expect.stringMatching(/Duplicate key "server-bob": it is on line \d+ and again on line \d+/),
  });
  expect(folder.read('d.json')).toBe(text);
});

test('-o writes to descriptors, pipes, devices and dangling links, and overwrites', async ({ folder, quorate }) => {
  const run = folder.sh(`set -e
    { echo before; quorate new nas -o /dev/stdout; echo after; } > log
    echo before > three; quorate new nas -o /dev/fd/3 3>> three
    echo before > four; quorate new nas -o /dev/fd/4 4<> four
    mkfifo pipe; cat pipe > piped & quorate new nas -o pipe; wait
    ln -s later link; echo old > old`);
  const silent = { status: 0, out: '', err: '' };
  expect(run).toEqual(silent);
  for (const path of ['/dev/null', 'link', 'old']) expect(await quorate(`new nas -o ${path}`)).toEqual(silent);
  expect(folder.sh('test -p pipe -a -c /dev/null -a -L link')).toEqual(silent);
  const nas = template('nas');
  const files = ['log', 'three', 'four', 'piped', 'later', 'old'].map((name) => folder.read(name));
  expect(files).toEqual([`before\n${nas}after\n`, `before\n${nas}`, nas, nas, nas, nas]);
});

test('without root, a read-only file is refused and a file in a read-only folder is written', ({ folder }) => {
  folder.write('d.json', fixable());
  const run =
    folder.sh(`cp -r "$(dirname "$CLI")" cli; echo '{"type":"module"}' > cli/package.json; cp "$NODE" node; cp d.json locked.json; mkdir ro; cp d.json ro/
    chmod 777 .; chmod 444 locked.json; chmod 666 ro/d.json; chmod 555 ro
    user() { if [ "$(id -u)" = 0 ]; then setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; else "$@"; fi; }
    user ./node cli/quorate.js check locked.json --fix
    (ulimit -f 4; user ./node cli/quorate.js new san -o ro/d.json); cp ro/d.json after-failure.json
    user ./node cli/quorate.js check ro/d.json --fix; chmod 755 ro`);
  expect(run.err).toContain('locked.json: permission denied.');
  expect(run.err).toContain('ro/d.json: the file size limit is exceeded.');
  expect([folder.read('locked.json'), folder.read('after-failure.json')]).toEqual([fixable(), fixable()]);
  expect(folder.read('ro/d.json')).toBe(template('drbd-dual-primary'));
});

test('no command replaces its input with another format', async ({ folder, quorate }) => {
  folder.write('d.json', fixable());
  for (const file of ['d.svg --embed', 'd.dot']) await quorate(`render d.json -o ${file}`);
  folder.sh('cp d.json d.zip; ln -s d.json link');
  const contents = () => folder.list().map((name) => folder.read(name));
  const before = contents();
  for (const command of [
    'render d.json -o d.json',
    'render d.json -o link',
    'render d.svg -o d.svg',
    'render d.svg --only alice -o d.svg',
    'render d.svg --embed --view power -o d.svg',
    'check d.json --fix -o d.svg',
    'new nas -o d.svg',
    'import d.dot -o d.svg',
    'bundle d.zip -o d.zip',
    'import d.dot -o ./d.dot',
    'check d.svg --fix',
  ]) {
    expect(await quorate(`${command}`), command).toMatchObject({
      status: 2,
      err: expect.stringContaining('refusing'),
    });
  }
  expect(folder.sh('quorate render - -o d.json < d.json')).toMatchObject({
    status: 2,
    err: expect.stringContaining('refusing'),
  });
  expect(contents()).toEqual(before);
  expect((await quorate('render d.svg --embed --theme dark -o d.svg')).status).toBe(0);
  expect((await quorate('check d.svg --fix -o new.json')).status).toBe(0);
  expect(folder.read('new.json')).toMatch(FIXED);
});

test('the name of the output file chooses the format', async ({ folder, quorate }) => {
  folder.write('d.json', template('nas'));
  expect((await quorate('render d.json --embed -o x.PNG')).status).toBe(0);
  expect((await quorate('import x.PNG')).out).toBe(template('nas'));
  expect(readFileSync(folder.path('x.PNG')).toString('latin1', 1, 4)).toBe('PNG');
  expect(await quorate('render d.json -o x.pdf')).toMatchObject({ status: 2, err: expect.stringContaining('PDF') });
  expect(folder.list()).toEqual(['d.json', 'x.PNG']);
});
