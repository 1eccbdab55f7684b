import type { RunbookStep } from '#bundle/runbook/deployment.ts';

/** The steps that turn on an SELinux boolean and verify it. They do nothing if SELinux is disabled. */
export function selinuxBooleanSteps(name: string): readonly Omit<RunbookStep, 'hostIds' | 'elementIds'>[] {
  const isOn = `! selinuxenabled || getsebool ${name} | grep ' on$' >/dev/null`;
  const common = { stage: 'selinux', title: `Enable the SELinux boolean ${name}` } as const;
  return [
    { ...common, phase: 'files', done: isOn, run: `setsebool -P ${name} on` },
    {
      ...common,
      phase: 'verify',
      title: `Check that the SELinux boolean ${name} is on`,
      run: `${isOn} ||\n  fail '${name} is off. Run setsebool -P ${name} on'`,
    },
  ];
}
