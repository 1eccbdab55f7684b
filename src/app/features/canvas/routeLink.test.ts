import { expect, test } from 'vitest';
import { arrowHead, routeLink } from './routeLink.ts';

const box = (left: number, top: number) => ({ left, top, width: 100, height: 40 });

test('a line to the right leaves at the right and arrives at the left', () => {
  const route = routeLink(box(0, 0), box(300, 100), { standOff: 0 });
  expect(route.start).toEqual({ x: 100, y: 20, heading: -1 });
  expect(route.end).toEqual({ x: 300, y: 120, heading: 1 });
  expect(route.label).toEqual([200, 70]);
});

test('a line to the left is its mirror image', () => {
  const route = routeLink(box(300, 0), box(0, 0), { standOff: 0 });
  expect([route.start.x, route.end.x, route.end.heading]).toEqual([300, 100, -1]);
});

test.each([
  ['right', 130, 100],
  ['left', -30, 0],
] as const)('in a column it runs beside the boxes, at the %s', (side, lane, border) => {
  const route = routeLink(box(0, 0), box(0, 200), { side, standOff: 30 });
  expect(route.path).toContain(`Q ${lane} 20`);
  expect([route.start.x, route.end.x]).toEqual([border, border]);
});

test('a pill lies on the way to the lane, where no other line runs', () => {
  const route = routeLink(box(0, 0), box(0, 200), { side: 'right', standOff: 130, pillOff: 70 });
  expect(route.label).toEqual([170, 20]);
});

test('a line leaves a container at its title', () => {
  const server = { left: 0, top: 0, width: 244, height: 400 };
  expect(routeLink(server, box(300, 100), { standOff: 0 }).start.y).toBe(18);
});

test('a box that is dragged away from its column is reached straight across', () => {
  const route = routeLink(box(0, 0), box(300, 0), { side: 'right', standOff: 30 });
  expect(route.path).toContain('C ');
});

test('the tip of an arrow head touches the box', () => {
  expect(arrowHead({ x: 10, y: 5, heading: 1 }, 4)).toBe('M 10 5 L 6 3 L 6 7 Z');
});

test('a line that skips a member passes below it, with its pill', () => {
  const route = routeLink(box(0, 0), box(400, 0), { standOff: 20, drop: 150 });
  expect(route.label).toEqual([250, 150]);
  expect([route.start.x, route.end.x]).toEqual([100, 400]);
});

test('a line from a member to a box below the row runs down beside that member', () => {
  expect(routeLink(box(300, 0), box(0, 200), { side: 'right', standOff: 30, indent: 300 }).path).toContain('Q 430 20');
});
