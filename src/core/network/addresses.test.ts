import { expect, test } from 'vitest';
import { isHostName } from './isHostName.ts';
import { isIpAddress } from './isIpAddress.ts';

test.each([
  ['alice', true],
  ['kolab1.example.org', true],
  ['-alice', false],
  ['alice_1', false],
  ['alice\n', false],
  ['a'.repeat(64), false],
  ['', false],
  ['3', false],
  ['10.1.1.31', false],
  ['alice.0x7f', false],
  ['3com', true],
  ['1.example.org', true],
])('%j is a host name: %s', (text, is) => {
  expect(isHostName(text)).toBe(is);
});

test.each([
  ['10.1.1.31', true],
  ['10.1.1.256', false],
  ['010.1.1.1', false],
  ['10.1.1', false],
  ['2001:db8::1', true],
  ['2001:db8:0:0:0:0:0:1', true],
  ['::ffff:192.0.2.1', true],
  ['::', true],
  ['1::2::3', false],
  ['1.2.3.4::', false],
  ['::01.2.3.4', false],
  ['00001::', false],
  ['2001:db8:0:0:0:0:0:0:1', false],
  ['fe80::1%eth0', false],
])('%j is an IP address: %s', (text, is) => {
  expect(isIpAddress(text)).toBe(is);
});
