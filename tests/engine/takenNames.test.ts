import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { change, draw, extend } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';

/** Two servers with a local mount each. The first runs IMAP. */
const twoMounts = (path, role) =>
  draw((build) => {
    const lan = build.network('lan', '192.0.2.0/24', 'client');
    for (const [at, [name, mountPath, service]] of [
      ['a', '/srv/mail', 'imap'],
      ['b', path, role],
    ].entries()) {
      const id = build.server(name, { [lan]: `192.0.2.${at + 1}` });
      build.mount(mountPath, build.filesystem(build.dataDisk(id, '/dev/sdb'), 'xfs'), [id]);
      build.service(service, `${mountPath}/data`, [id]);
    }
  })();

test.each([
  ['/srv/mail', 'smtp', 'b already has a mount at /srv/mail'],
  ['/srv/other', 'imap', 'already runs on b'],
])('a disk is not replicated to a server with a mount at %s and %s', (path, role, why) => {
  expect(engine.connectVerdict(twoMounts(path, role), 'disk-a-sdb', 'server-b').why).toContain(why);
});

test.each([
  [{ alias: 'kolab', volumeGroup: 'b' }, 'same alias'],
  [{ alias: 'mirror', volumeGroup: 'a' }, 'same volume group name'],
])('a LUN with %j is not mapped to a server that sees another with the %s', (names, why) => {
  const design = extend(change('san', { 'lun-0': { volumeGroup: 'a' } }), (build) => {
    const { arrayId, size } = designOf('san').elements['lun-0'];
    build.add({ type: 'lun' }, 'mirror', 'Mirror', { arrayId, size, number: 1, wwid: '', initiatorIds: [], ...names });
  })();
  expect(engine.connectVerdict(design, 'mirror', 'server-kolab1').why).toContain(why);
});
