import { expect, test } from 'vitest';
import { mountUnitName, quoteSystemdArgument } from './systemd.ts';

// The expected names are the output of `systemd-escape --path --suffix=mount`.
test.each([
  ['/var/lib/cyrus', 'var-lib-cyrus.mount'],
  ['/var//lib/./my_data/', 'var-lib-my_data.mount'],
  ['/.a/b-c d/é/.x/%$\\', String.raw`\x2ea-b\x2dc\x20d-\xc3\xa9-.x-\x25\x24\x5c.mount`],
])('the mount unit of %s', (path, name) => {
  expect(mountUnitName(path)).toBe(name);
});

test('an argument keeps spaces, variables and specifiers literal', () => {
  expect(quoteSystemdArgument('/srv/a ${HOME} %i')).toBe('"/srv/a $${HOME} %%i"');
});
