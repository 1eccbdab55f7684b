import { expect, test } from 'vitest';
import { commandsOf, planOf } from './planning.ts';
import { pair, withThirdNode } from './repairs.ts';

const moved = (value, prefix) => JSON.parse(JSON.stringify(value).replaceAll('10.2.1.', prefix));

test.each(['198.18.2.', '198.18.0.'])('a drawn design in %s0/24 plans like any other', (prefix) => {
  const planIn = (start) => planOf(moved(pair, start), moved(withThirdNode(pair), start));
  const [plan, other] = [planIn(prefix), planIn('198.17.2.')];
  expect(commandsOf(plan)).toContain(`open_port udp 5405 ${prefix}31`);
  expect(plan.steps.map(({ title }) => title)).toEqual(
    other.steps.map(({ title }) => title.replaceAll('198.17.2.', prefix)),
  );
  expect(commandsOf(plan).match(/^open_port.*/gm)).toEqual(
    commandsOf(other)
      .replaceAll('198.17.2.', prefix)
      .match(/^open_port.*/gm),
  );
});
