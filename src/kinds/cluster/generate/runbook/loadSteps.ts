import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import type { ViewContext } from '../../../contract/kind.ts';
import type { PlacedPlan } from '../config/clusterPlans.ts';
import { awaitMembers, clusterHosts, ownName } from './clusterHosts.ts';
import { fenceTests, PROVEN } from './fenceTests.ts';
import { heldServices } from './heldServices.ts';
import { heldUnits } from './heldUnits.ts';

/** What can be lost with a configuration that is replaced: resources, their groups and clones, and every constraint. */
const KEPT = 'primitive|group|clone|master|bundle|template|rsc_[a-z]+|fencing-level|alert|tag|acl_[a-z]+';

/** What somebody has told the cluster of a member or a resource by hand: to keep its hands off, or to stop it. */
const HOLDS = 'standby|maintenance|is-managed|target-role';

/** Names of parameters whose values nobody else should read. */
const HIDDEN = 'pass|community|secret|priv';

/**
 * Lines of shell that compare the configuration in the file `$cib` with the one that runs, before it takes its place. What
 * differs is shown; what would be gone (a constraint of `crm_resource --ban`, a resource that somebody has added) needs the
 * word `name`. The first time nothing runs, and nothing is asked (cibadmin(8), --replace: what is not in the file is gone).
 */
export function changedCib(name: string): readonly string[] {
  return [
    `now=$(cibadmin --query --scope configuration)
next=$(CIB_file="$cib" cibadmin --query --scope configuration)`,
    `ids_in() { { grep -Eo '<((${KEPT}) |nvpair [^>]*name="(${HOLDS})")[^>]*' || true; } | sed -n 's/.* id="\\([^"]*\\)".*/\\1/p' | sort -u; }
gone=$(comm -23 <(ids_in <<<"$now") <(ids_in <<<"$next"))`,
    `if grep '<primitive ' <<<"$now" >/dev/null; then
  say '  Differences between the running configuration (<) and the bundle (>):'
  diff <(printf '%s\\n' "$now") <(printf '%s\\n' "$next") | sed -E 's/(name="[^"]*(${HIDDEN})[^"]*" value=")[^"]*/\\1.../' || true
fi`,
    `[ -z "$gone" ] || confirm ${name} "Removes \${gone//$'\\n'/, } from the running configuration (not in the bundle)"`,
  ];
}

/**
 * Loads the whole configuration at once, on the last member: then all of them run. The cluster is in maintenance
 * afterwards, so that nothing starts before fencing was seen to work (cibadmin(8), --replace); what needs more than that is
 * held on its own.
 */
export function loadSteps({ plan, folder }: PlacedPlan, context: ViewContext): readonly RunbookStep[] {
  const hosts = clusterHosts(plan, context.index);
  const source = `"$BUNDLE/${folder}/cib.xml"`;
  const mark = `"$STATE/$DESIGN/${ownName('cib', plan, folder)}.sha256"`;
  const hold = [
    ...heldUnits(plan).map((unit) => holdLine(unit, `${unit}-clone`)),
    ...heldServices(plan, context).map(({ id }) => holdLine(id)),
  ];
  return [
    {
      phase: 'cluster',
      stage: 'load-cib',
      title: 'Load the cluster configuration in maintenance mode',
      hostIds: hosts.slice(-1).map(({ id }) => id),
      done: `sha256sum <${source} | cmp -s - ${mark} && cibadmin --query --scope crm_config`,
      run: [
        awaitMembers(hosts, 300),
        `wait_for 120 'crm_attribute --type crm_config --name dc-version --query' 'the election of a designated controller' || fail 'the nodes did not elect a designated controller'`,
        // It would be lost with the old configuration, and a server with old data could be promoted.
        `! cibadmin --query --xpath '//rsc_location[starts-with(@id, "drbd-fence-by-handler")]' >/dev/null 2>&1 ||
  fail 'a DRBD fencing constraint prevents an outdated peer from being promoted. Wait for the peer to resynchronize first'`,
        // The passwords of fence devices are in it: it goes, however the script ends.
        'cib=$(umask 077 && mktemp)',
        `trap 'rm -f "$cib"' EXIT`,
        `(filled ${source}) >"$cib"`,
        'CIB_file="$cib" crm_attribute --type crm_config --name maintenance-mode --update true',
        ...hold,
        ...fenceTests(plan, context.index).map(({ target }) => keepProof(target.host)),
        // With our own holds in place: a resource that somebody has stopped, and that they do not hold, would start.
        ...changedCib(ownName('cib', plan, folder)),
        `cibadmin --replace --scope configuration --xml-file "$cib" || fail 'Pacemaker rejected the configuration'`,
        'mkdir -p "$STATE/$DESIGN"',
        `sha256sum <${source} >${mark}`,
      ].join('\n'),
      check: 'cibadmin --query --scope resources >/dev/null',
      elementIds: [plan.cluster.id],
    },
  ];
}

/** A member that was fenced need not be fenced again for another configuration, unless that has other devices. */
function keepProof(host: string): string {
  return `! proof=$(crm_attribute --node ${host} --name ${PROVEN} --query --quiet 2>/dev/null) ||
  CIB_file="$cib" crm_attribute --node ${host} --name ${PROVEN} --update "$proof"`;
}

/**
 * A line of shell that keeps the cluster from starting a resource of the configuration in the file `$cib`; `holder` is the
 * clone that it is in, if any. What runs already goes on: the configuration may be loaded again in production.
 */
function holdLine(id: string, holder: string = id): string {
  return `crm_resource --resource ${id} --locate 2>/dev/null | grep 'running on: ' >/dev/null ||
  CIB_file="$cib" crm_resource --resource ${holder} --meta --set-parameter target-role --parameter-value Stopped`;
}
