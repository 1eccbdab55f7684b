import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect } from 'vitest';
import { bundleDesign } from '#api/bundleDesign.ts';
import { load, render } from '#api/index.ts';
import { filesWithSecrets } from '#bundle/filesWithSecrets.ts';
import { patchElement } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { freeValuesOf } from '#engine/keptValues.ts';
import { planChange } from '#plan/planChange.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { test } from '../cli/quorate.ts';
import { completed } from '../import/completed.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { CARRIERS, MARK } from '../import/plantedSecrets.ts';
import { importedCluster, importFiles } from '../import/runningCluster.ts';
import { caseDesign, caseText } from '../support/caseDesigns.ts';
import { everyNth, sample } from '../support/full.ts';
import { reactorVariants } from '../variants/reactorVariants.ts';
import { variants } from '../variants/index.ts';

const PASSWORD = 'Hunter2Secret';
const TEXT = caseText('secrets/typed-password.quorate.json');
const typed = caseDesign('secrets/typed-password');
const clean = (design: Design): Design => withoutSecrets(design, engine.catalog);
const withParameter = (name: string, value: string, id = 'fence-alice', design = typed): Design =>
  patchElement(design, id, { parameters: [{ name, value }] });

function filesOf(design: Design, images = {}): Record<string, string> {
  const bundle = generator.bundle(engine.analyze(design), { images });
  if (!bundle.ok) throw new Error(bundle.error.message);
  return Object.fromEntries(bundle.value.entries.map(({ path, content }) => [path, String(content)]));
}

describe('a fence password in a design file', () => {
  test('stays in the design, and is in no file of the bundle', () => {
    expect(JSON.parse(printDesign(typed))).toEqual(JSON.parse(TEXT));
    const files = filesOf(typed);
    expect(Object.keys(files).filter((path) => files[path].includes(PASSWORD))).toEqual([]);
    expect(files['README.md']).toContain('This bundle contains no secrets.');
    expect(filesOf(load(files['design.quorate.json']))).toEqual(files);
  });

  test('is neither in an embedded design nor, from a note, in the image of the bundle', async () => {
    const image = await render(load(TEXT), { embed: true });
    expect(printDesign(load(image))).toBe(printDesign(clean(typed)));
    const noted = patchElement(typed, 'server-alice', { note: `password=${PASSWORD}` });
    const files = await bundleDesign(noted);
    expect(files.find(({ path }) => path === 'diagram/design.svg').content).toContain('password=REMOVED');
    expect(files.filter(({ content }) => String(content).includes(PASSWORD))).toEqual([]);
  });

  test('takes the place of the generated password of its device', () => {
    const scripts = (design) => filesOf(design)['cluster/cib.xml'].match(/name="password_script"/g).length;
    const questions = (design) => filesOf(design)['secrets/README.md'].match(/read -rsp/g).length;
    const plain = withParameter('power_wait', '4');
    expect([scripts(plain), scripts(typed)]).toEqual([2, 1]);
    expect(questions(typed)).toBe(questions(plain));
  });

  test.each(['pin', 'user_pin', 'passcode', 'otp', 'bearer'])('is also found under the name %s', (name) => {
    const files = filesOf(withParameter(name, '493817'));
    expect(Object.keys(files).filter((path) => files[path].includes('493817'))).toEqual([]);
    expect(files['cluster/cib.xml']).toContain(`name="${name}" value="CHANGE_ME_`);
  });

  test('reaches the CIB from the secret on the host', ({ folder }) => {
    const files = filesOf(typed);
    const [, name] = /name="passwd" value="CHANGE_ME_(\w+)"/.exec(files['cluster/cib.xml']);
    expect(files['secrets/README.md']).toContain(`read -rsp '${name}: '`);
    folder.writeAll('.', { ...files, [`on-host/${name}`]: 'a<b\n' });
    const run = spawnSync('bash', ['-c', '. runbook/lib.sh; filled cluster/cib.xml'], {
      cwd: folder.root,
      env: { ...process.env, QUORATE_SECRETS: 'on-host' },
      encoding: 'utf8',
    });
    expect(run.stdout, run.stderr).toContain('name="passwd" value="a&lt;b"');
  });

  test.for(['check -', 'check - --format json', 'check - --format sarif', 'diff - other.json', 'plan - other.json'])(
    'is reported by quorate %s without its value',
    async (line, { quorate, folder }) => {
      folder.write('other.json', printDesign(withParameter('passwd', `${PASSWORD}2`)));
      const { out, err } = await quorate(line, TEXT);
      expect(out + err).toMatch(/“Agent parameters” of fence_alice.* holds a secret/);
      expect(out + err).not.toContain(PASSWORD);
    },
  );

  test('is in no plan that removes it', () => {
    const plan = planChange({ design: typed, isConfig: false }, patchElement(typed, 'fence-alice', { parameters: [] }));
    expect(plan).toMatchObject({ ok: true, value: { steps: expect.arrayContaining([expect.anything()]) } });
    expect(JSON.stringify(plan)).not.toContain(PASSWORD);
  });

  test('is not in the design document, nor is one in a note', async ({ quorate, folder }) => {
    const note = `BMC login: --password ${PASSWORD}`;
    const design = { ...patchElement(typed, 'server-alice', { note }), note };
    expect(await quorate('document - --appendix -o design.html', printDesign(design))).toMatchObject({ status: 0 });
    expect(folder.read('design.html')).toContain('--password REMOVED');
    expect(folder.read('design.html')).not.toContain(PASSWORD);
  });

  test('is replaced by the offered edit, which leaves the bundle as it is', () => {
    const { alternatives } = engine.analyze(typed).findings.find(({ ruleId }) => ruleId === 'common/secret-in-design');
    const fixed = alternatives[0].edit(typed, () => 'unused');
    expect(printDesign(fixed)).not.toContain(PASSWORD);
    expect(filesOf(fixed)).toEqual(filesOf(typed));
  });
});

test('a secret of a service that drbd-reactor starts is in a file that only root can read', () => {
  const reactor = reactorVariants[0].design();
  const design = patchElement(reactor, elementsOf(reactor, 'service')[0].id, {
    agent: 'ocf:site:app',
    parameters: [{ name: 'password', value: PASSWORD }],
  });
  const files = filesOf(design);
  const [, name] = /password=CHANGE_ME_(\w+)/.exec(files[Object.keys(files).find((path) => path.endsWith('.toml'))]);
  expect(files['runbook/05-secrets.sh']).toContain(`need_secret ${name}`);
  expect(files['runbook/15-files.sh']).toMatch(/\.toml.* 0?600|600 .*\.toml/);
});

describe('the README of a bundle', () => {
  const claimOf = (files: Record<string, string>) => /^.*This bundle (?:contains|may).*$/m.exec(files['README.md'])[0];

  test('names an image that has the secret', () => {
    const files = filesOf(typed, { svg: `<svg><metadata>${TEXT}</metadata></svg>` });
    expect(claimOf(files)).toMatch(/may contain a secret.*: `diagram\/design\.svg`\.$/);
    expect(Object.values(files).join('\n')).not.toContain('contains no secrets');
  });

  test('names the files with a copy of the secret that the filter cannot recognize', () => {
    const design = withParameter('unlock', PASSWORD, 'fence-bob');
    expect(claimOf(filesOf(design))).toMatch(/may contain a secret.*`cluster\/cib\.xml`.*`design\.quorate\.json`/);
  });

  test('claims no absence of secrets while an option has a value that no filter can judge', () => {
    const claim = claimOf(filesOf(withParameter('unlock', '4711')));
    expect(claim).toContain('contains options as they were entered for fence\\_alice.');
    expect(claim).not.toMatch(/no secrets|4711/);
  });

  test('names a file with a secret that is not from the design', () => {
    const entries = ['a', 'CHANGE_ME_a', '$(secret a)'].map((word) => ({
      path: word,
      content: `x\npassword=${word}`,
      executable: false,
    }));
    expect(filesWithSecrets(entries, [])).toEqual(['a']);
  });

  test.each(sample(variants, everyNth(12)))('of $id states that its search found no secret', ({ design }) => {
    const hasFreeValues = freeValuesOf(design()).length > 0;
    expect(claimOf(filesOf(design()))).toContain(hasFreeValues ? 'None looks like a secret' : 'contains no secrets');
  });
});

describe('placeholders', () => {
  test.each([
    ['passwd', String.raw`a "b" \c`, '_'],
    ['options', String.raw`-v "x\y" --password abc --api-key=def`, String.raw`-v "x\y" --password _ --api-key=_`],
    ['url', 'redis://:a@b@host/0', 'redis://:_@host/0'],
    ['username', 'app%abc', 'app%_'],
    ['passwd', 'CHANGE_ME and more', '_'],
    ['password_script', '/usr/local/bin/password', '/usr/local/bin/password'],
  ])('take the place of only the secrets in %s=%s', (name, value, expected) => {
    const design = clean(withParameter(name, value));
    expect(design.elements['fence-alice'].parameters[0].value.replace(/CHANGE_ME_\w+/g, '_')).toBe(expected);
    expect(clean(design)).toBe(design);
  });

  test('differ between the secrets of a field, and between elements of the same name', () => {
    const value = '--password a --password b';
    const both = withParameter('options', value, 'fence-bob', withParameter('options', value));
    const text = printDesign(clean(patchElement(both, 'fence-bob', { name: 'fence_alice' })));
    expect(new Set(text.match(/CHANGE_ME_\w+/g)).size).toBe(4);
  });
});

describe('an imported design', () => {
  test('has nothing left to replace', () => {
    const design = importedCluster({
      'crm.txt': [['systemd:mariadb', 'ocf:site:app params password=a url=x://u:p@h']],
    });
    expect(clean(design)).toBe(design);
  });

  test.each([
    ['service', 'parameters'],
    ['service', 'metaOptions'],
    ['fence-device', 'parameters'],
    ['cluster', 'extraProperties'],
  ])('asks on the hosts for a secret that is typed into %s.%s', (type, field) => {
    const read = importedCluster({ 'crm.txt': [['systemd:mariadb', 'ocf:site:app params port=1']] });
    const chosen = completed(read);
    const imported = { ...chosen, imported: { ...chosen.imported, keepsStatements: true } };
    const { id } = elementsOf(imported, type)[0];
    const design = patchElement(imported, id, { [field]: [{ name: 'api_key', value: PASSWORD }] });
    const [files, plan] = [filesOf(design), planChange({ design: imported, isConfig: false }, design)];
    expect(files['cluster/cib.xml']).toMatch(/name="api_key" value="CHANGE_ME_\w+"/);
    expect(JSON.stringify(plan)).toMatch(/Enter a secret: [\w ]+ api key/);
    expect(JSON.stringify([files, plan])).not.toContain(PASSWORD);
  });

  test('keeps the name of a deviation', () => {
    const at = { file: 'r0.res', line: 1, text: '' };
    const deviations = [{ ...at, name: 'shared-secret between alice and bob', value: 'none', isUnusual: true }];
    const design = patchElement(clean(typed), 'drbd-pgdata', { imported: { ...at, deviations } });
    expect(clean(design)).toBe(design);
  });

  test('loses the secrets that an earlier release kept', () => {
    const design = load(
      readFileSync(new URL('../fixtures/imported-with-secrets.quorate.json', import.meta.url), 'utf8'),
    );
    expect(printDesign(load(printDesign(clean(design))))).not.toContain(MARK);
    expect(JSON.stringify(engine.analyze(design).findings)).not.toContain(MARK);
  });

  test('loses the secrets in its kept statements', () => {
    const xml =
      '<alerts><alert id="a" path="/bin/a"><instance_attributes id="i"><nvpair id="n" name="NAME" value="Zq7xml"/></instance_attributes></alert></alerts>';
    const kept = printDesign(
      importFiles({
        'cib.xml': CARRIERS.cib([{ name: 'NAME', value: 'Zq7option' }])['cib.xml'].replace(
          '</configuration>',
          `${xml}$&`,
        ),
      }).design,
    );
    expect(kept).toMatch(/Zq7xml[^]*Zq7option|Zq7option[^]*Zq7xml/);
    expect(printDesign(clean(load(kept.replaceAll('NAME', 'password'))))).not.toContain(MARK);
  });
});
