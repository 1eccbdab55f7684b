import { describe, expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { readInput } from '../../src/import/readInput.ts';
import { sharedSuite } from '../support/shared.ts';
import { readCorpus } from './corpus.ts';
import { FORMAT_SAMPLES, RUNNING_CLUSTER } from './formatSamples.ts';
import { editedFiles } from './editedFiles.ts';
import { importFiles, tryImport } from './runningCluster.ts';
import { everyNth, isFull, sample } from '../support/full.ts';

/** Describes a host, so that a file which describes none can be imported beside it. */
const COMPANION = 'root@oak:~# cat /etc/fstab\nnas:/a /a nfs hard 0 0\n';
const numbersOf = (text: string): number[] =>
  text.split(/\r\n?|\n/).flatMap((line, index) => (line.trim() === '' ? [] : index + 1));

/** Checks a paste whose lines start with their expected mark: + for used, . for prose and - for left out. */
function marksOf(annotated: string): string {
  const { lines } = importFiles({ paste: annotated.replace(/^[+.-] /gm, '') });
  return lines.map(({ mark, text }) => `${{ used: '+', prose: '.', 'left-out': '-' }[mark]} ${text}`).join('\n');
}

describe('marks', () => {
  test.each([
    `. Hello, this is my setup:
+ root@oak:~# cat /etc/drbd.conf
. # Written last year.
- global {
-   usage-count no;
- }
+ resource r0
+ {
+   device /dev/drbd0; disk /dev/sdb;
+   meta-disk
+     internal;
-   proxy {
-     memlimit 1G;
-   }
+   on oak { address 10.0.0.1:7788; }
+   on elm { address 10.0.0.2:7788; }
+ }
. root@oak:~# dmesg
- [   12.345678] drbd r0: conn( Unconnected -> WFConnection )
- root@oak:~# drbdadm adjust r0
. Thanks,
. Kim`,
    `+ root@oak:~# cat /etc/fstab
- tmpfs /tmp tmpfs defaults 0 0
+ /dev/sdb /srv xfs defaults 0 0
- /dev/sda2 /boot ext4 defaults 0 0
- /srv/a /a none bind 0 0
+ root@oak:~# mount
- proc on /proc type proc (rw)
+ nas:/b on /b type nfs4 (rw)`,
    `+ <cib>
+ <configuration>
. <!-- Two
. nodes. -->
+ <nodes>
+ <node id="1"
+   uname="oak"/>
+ </nodes>
+ <resources>
+ <primitive id="a" class="systemd" type="nginx">
- <unheard-of id="b">
- </unheard-of>
+ </primitive>
+ </resources>
+ </configuration>
+ </cib>`,
    `+ Volume Name: mail
- Volume ID: 1234
+ Bricks:
+ Brick1: oak:/b
+ Options Reconfigured:
- group: virt`,
  ])('each line has the mark that says what became of it (%#)', (annotated) => {
    expect(marksOf(annotated)).toBe(annotated);
  });

  test('a line that a parser ignores is left out and reported', () => {
    const paste = `${COMPANION}$ pcs config\nResources:\n Resource: a (class=systemd type=nginx)\n  Novelty: 1\nPacemaker Nodes:\n oak`;
    const { lines, losses } = importFiles({ paste });
    expect(lines.find(({ text }) => text.includes('Novelty'))).toMatchObject({ mark: 'left-out' });
    expect(losses).toContainEqual({ place: 'paste:6', message: 'Quorate does not read this line (pcs config).' });
  });

  test('a section that is not imported is left out as a whole, with its reason', () => {
    const { lines } = importFiles({ paste: COMPANION, 'multipath.conf': 'defaults {\n  polling_interval 5\n}\n' });
    expect(lines.slice(2)).toEqual(
      Array.from({ length: 3 }, () =>
        expect.objectContaining({ mark: 'left-out', reason: expect.stringContaining('names no LUN') }),
      ),
    );
  });

  test.each(Object.entries(FORMAT_SAMPLES))(
    'in %s, removing the lines that are not used changes nothing',
    (format, text) => {
      const files = editedFiles({ paste: `Hello,\n\n${text}` });
      const { design, lines } = importFiles(files);
      const unused = new Set(
        lines.flatMap(({ file, line, mark }) => (file === 'paste' && mark !== 'used' ? line : [])),
      );
      // The first line of a section identifies its format.
      if (!format.endsWith('-commands')) unused.delete(3);
      const paste = files['paste']!.split('\n').map((line, index) => (unused.has(index + 1) ? '' : line));
      expect(importFiles({ ...files, paste: paste.join('\n') }).design).toEqual(design);
    },
  );
});

describe('terminal codes', () => {
  const session = (text: string): string => `root@oak:~# cat notes\n${text}`;
  const colored = (text: string, escape: string): string =>
    text
      .replace(/[A-Za-z]+/g, (word) => `${escape}[1;32m${word}${escape}[0m`)
      .replace(/\n/g, escape ? `${escape}[K\r\n` : '\n');

  test.each(Object.entries(FORMAT_SAMPLES))('%s gives the same result with colors', (_, text) => {
    const clean = importFiles(editedFiles({ paste: session(text) }));
    for (const escape of ['\u001b', '^[', '\u241b', '\ufffd', '']) {
      expect(importFiles(editedFiles({ paste: colored(session(text), escape) }))).toEqual(clean);
      expect(readInput(colored(text, escape), engine.load)).toEqual({ ok: true, value: { format: 'config' } });
    }
  });

  test('the window title, paste mode and backspaces of a recorded session are removed', () => {
    const recorded = `\u001b[?2004h\u001b]0;root@oak: ~\u0007root@oak:~# cay\b\u001b[Kt r0.res\r\n\u001b[?2004l\r${RUNNING_CLUSTER['r0.res']}`;
    expect(importFiles({ paste: recorded })).toEqual(
      importFiles({ paste: `root@oak:~# cat r0.res\n${RUNNING_CLUSTER['r0.res']}` }),
    );
  });
});

const suite = sharedSuite('the lines of the corpus', ['corpora']);

describe.skipIf(suite.isSkipped)(suite.title, () => {
  test('each line that is not blank has exactly one mark, unless its file is skipped or refused with a reason', () => {
    let count = 0;
    for (const { file, text } of sample(readCorpus(), everyNth(4))) {
      const result = tryImport({ [file]: text, companion: COMPANION });
      const whole = result.ok ? result.value.skipped : result.error;
      const lines = result.ok ? result.value.lines.filter((line) => line.file === file) : [];
      expect(
        whole.every(({ place, message }) => place.startsWith(file) && message !== ''),
        file,
      ).toBe(true);
      expect(
        lines.map(({ line }) => line),
        file,
      ).toEqual(whole.length > 0 ? [] : numbersOf(text));
      expect(
        lines.filter(({ mark, reason }) => (mark === 'left-out' ? !reason : !/^(?:used|prose)$/.test(mark))),
        file,
      ).toEqual([]);
      count += lines.length;
    }
    expect(count).toBeGreaterThan(isFull ? 20_000 : 5_000);
  });
});
