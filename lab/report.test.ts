import { expect, test } from 'vitest';
import { hasPassed, printReport } from './report.ts';

const stage = (observed: string) => ({
  name: 'Faults',
  seconds: 9,
  groups: [
    {
      title: 'Kill alice',
      checks: [
        { subject: 'Write outage', observed: '66 s' },
        { subject: 'Lost records', expected: '0', observed },
      ],
    },
  ],
});

test('a difference or an error fails a stage, and a measurement does not', () => {
  expect([stage('0'), stage('2'), { ...stage('0'), error: 'No answer.' }].map(hasPassed)).toEqual([true, false, false]);
});

test('the report puts the observed outcome beside the expected one', () => {
  expect(printReport([stage('2')])).toBe(`FAILED  Faults  9 s

        Kill alice      Expected  Observed
          Write outage            66 s
FAILED    Lost records  0         2
`);
});
