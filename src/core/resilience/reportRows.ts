import type { ResilienceReport, ServiceResilience } from './report.ts';

type Services = Pick<ResilienceReport, 'services'>;

function isSecondary({ role, isStandby }: ServiceResilience): boolean {
  return isStandby === true || role === 'client' || role === 'member';
}

/**
 * What determines the overall result, with the users first. Clients are excluded, because their own server adds to their downtime, and so are the
 * members of a tier, because the tier counts for them, and the standbys, which serve nobody.
 */
export function mainSubjects({ services }: Services): readonly ServiceResilience[] {
  const main = services.filter((service) => !isSecondary(service));
  return [...main.filter(({ role }) => role === 'users'), ...main.filter(({ role }) => role !== 'users')];
}

/** The rows of a report: the main subjects, then clients, tier members and standbys. Identical ones are one row, named "Web (3 identical clients)". */
export function reportRows(report: Services): readonly ServiceResilience[] {
  const secondary = report.services.filter(isSecondary);
  const rows = secondary
    .filter(({ sameAs }) => sameAs === null)
    .map((first) => {
      const alike = secondary.filter(({ id, sameAs }) => id === first.id || sameAs === first.id);
      const hasOneName = alike.every(({ name }) => name === first.name);
      const what = first.isStandby ? 'standby' : first.role === 'client' ? 'client' : 'tier member';
      const count = alike.length === 1 ? what : `${alike.length} identical ${what}s`;
      return { ...first, name: `${first.name}${hasOneName ? '' : ' and others'} (${count})` };
    });
  return [...mainSubjects(report), ...rows];
}
