import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { deploy } from '#kinds/common/generate/runbook/index.ts';
import { candidateServersOf, Service } from '#kinds/common/index.ts';
import { kolabTiers } from './kolabTiers.ts';

test('both hosts of the mail store accept mail from the mail exchangers', () => {
  const { index, view } = engine.analyze(engine.startFrom(kolabTiers));
  const { ports, packages } = deploy(view);
  const hostIds = candidateServersOf(index.all(Service).find(({ role }) => role === 'imap'));
  expect(hostIds).toHaveLength(2);
  for (const hostId of hostIds) {
    expect(packages.flatMap((need) => (need.hostIds.includes(hostId) ? need.packages : []))).toContain('postfix');
    const { from } = ports.find((port) => port.hostId === hostId && port.ports === '25');
    expect([['*'], ['192.0.2.0/24']]).toContainEqual(from);
  }
});
