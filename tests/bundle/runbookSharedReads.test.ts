import { describe, expect, test } from 'vitest';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { kernelNfsOnDrbd } from '../support/nfsDesigns.ts';
import { scratchHost } from '../support/scratchHost.ts';

function clientsOf(design, mocks = '') {
  const host = scratchHost(design, '', mocks);
  const run = (name, file, title) =>
    host.run(
      `HOST=${name}\nmkdir -p srv/kolab srv/www/kolab\n${host.steps(file, title).replaceAll('/srv/', './srv/')}`,
    );
  return {
    ...host,
    write: (name) => run(name, '70-clients.sh', /Leave a test file/),
    verify: (name) => run(name, '80-verify.sh', /another host wrote/),
  };
}

describe.each(['nas', 'glusterfs'])('the verification of %s', (template) => {
  test('reads on each client what the other wrote', () => {
    const { write, verify } = clientsOf(designOf(template));
    write('kolab1');
    expect(verify('kolab2')).toEqual({ status: 0, output: expect.stringContaining('read the file of kolab1') });
    expect(verify('kolab1')).toEqual({ status: 1, output: expect.stringContaining('kolab2 has left no file') });
    write('kolab2');
    expect(verify('kolab1').output).toContain('read the file of kolab2');
  });

  test.each(['', '\0'.repeat(7), 'other\n'])('fails if the storage returns %j', (content) => {
    const { put, verify } = clientsOf(designOf(template));
    put('srv/kolab/.quorate-from-kolab1', content);
    expect(verify('kolab2')).toEqual({ status: 1, output: expect.stringContaining('does not read what kolab1 wrote') });
  });
});

test('with root squashing, the files are exchanged as the user of a service', () => {
  const { write, verify } = clientsOf(kernelNfsOnDrbd(), 'runuser() { [ "$2" = www-data ] && "${@:4}"; }');
  expect(write('web1').output).toContain('srv/www/kolab');
  expect(verify('web2').output).toContain('read the file of web1');
});

test('a client with a read-only mount only reads', () => {
  const mount = Object.values(designOf('nas').elements).find(
    (one) => one.type === 'mount' && one.serverId === 'server-kolab2',
  );
  const { write, verify } = clientsOf(change('nas', { [mount.id]: { options: ['ro'] } })());
  expect([write('kolab2').output, verify('kolab1').output]).toEqual(['', '']);
  write('kolab1');
  expect(verify('kolab2').output).toContain('read the file of kolab1');
});
