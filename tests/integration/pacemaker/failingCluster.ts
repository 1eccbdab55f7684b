import { execFile } from 'node:child_process';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ENVIRONMENT } from '../hasTools.ts';

/** A cluster in which some starts fail. */
export interface ClusterState {
  /** With its status. */
  readonly cib: string;
  /** The starts that fail, as "ID@HOST". */
  readonly broken: readonly string[];
}

/** The state once Pacemaker is idle, and what it did until then, as "start ID@HOST". */
export interface Outcome extends ClusterState {
  readonly actions: readonly string[];
}

/** `settle` runs transitions until none fails. `crm_resource` erases what a real cleanup erases, which it cannot do in a file. */
const FUNCTIONS = `
settle() {
  local report rounds=0
  while report=$(crm_simulate --xml-file "$CIB_file" --simulate --in-place $FAILURES "$@" 2>&1 || true)
    grep -E 'Resource action|Fencing' <<<"$report" >>"$ACTIONS" || true
    [[ $report == *'Pretending action'* ]]; do
    ((++rounds < 20)) || { echo 'The scheduler does not come to rest' >&2; exit 1; }
    # The controller counts a failed start as INFINITY, but crm_simulate 2.1.5 as 1.
    sed -i '/name="fail-count-/s/value="[^"]*"/value="INFINITY"/' "$CIB_file"
  done
  [[ $report == *'Revised Cluster Status'* ]] || { echo "$report" >&2; exit 1; }
}
crm_resource() {
  [[ $* =~ ^--cleanup\\ --quiet\\ --force\\ --resource\\ (.*)\\ --node\\ (.*)\\ --operation\\ (.*)\\ --interval\\ (.*)ms$ ]]
  local id=\${BASH_REMATCH[1]} node=\${BASH_REMATCH[2]} key=\${BASH_REMATCH[3]}_\${BASH_REMATCH[4]}
  sed -i "/<node_state .*uname=.$node\\"/,/<\\/node_state>/{/name=.[a-z-]*-$id#$key\\"/d;/<lrm_resource id=.$id\\"/,/<\\/lrm_resource>/d}" "$CIB_file"
  settle
}
crm_node() { echo "$HOST"; }
timeout() { "\${@:2}"; }
sleep() { :; }
date() { if [ "$*" = +%s ]; then command date -d "$NOW" +%s; else command date "$@"; fi; }
systemctl() {
  case "$*" in
    'is-active --quiet pacemaker') ;;
    show*) date -d "$ARRIVAL" ;;
    *) [ -n "$ARRIVAL" ] ;;
  esac
}`;

async function run(folder: string, state: ClusterState, script: string, env = {}): Promise<Outcome> {
  const work = await mkdtemp(join(folder, 'run-'));
  const [cib, log] = [join(work, 'cib.xml'), join(work, 'actions')];
  await Promise.all([writeFile(cib, state.cib), writeFile(log, '')]);
  const FAILURES = state.broken.map((start) => `--op-fail ${start.replace('@', '_start_0@')}=1`).join(' ');
  await promisify(execFile)('bash', ['-c', `${FUNCTIONS}\n${script}`], {
    env: { ...ENVIRONMENT, CIB_file: cib, ACTIONS: log, FAILURES, ARRIVAL: '', ...env },
  });
  const actions = (await readFile(log, 'utf8')).matchAll(/action: (\S+?)(?::\d+)? +(start|stop|demote) on (\S+)/g);
  return {
    cib: await readFile(cib, 'utf8'),
    broken: state.broken,
    actions: [...actions].map(([, id, operation, host]) => `${operation} ${id}@${host}`),
  };
}

/** Lets the scheduler come to rest. */
export function settle(folder: string, state: ClusterState): Promise<Outcome> {
  return run(folder, state, 'settle');
}

/** What the scheduler does by itself a month later. */
export function muchLater(folder: string, state: ClusterState): Promise<Outcome> {
  return run(folder, state, 'settle --set-datetime "$(date -d +1month +%F)"');
}

/**
 * Runs the script of the retry timer from the bundle in the folder. A host keeps its /run from one call to the next.
 * @param arrival When the remote storage of the host last became active, for date(1). By default, it has none.
 * @param now When the timer runs.
 */
export function runTimer(
  folder: string,
  state: ClusterState,
  host: string,
  arrival = '',
  now = '+2 hours',
): Promise<Outcome> {
  return run(folder, state, 'mkdir -p "$RUNTIME_DIRECTORY"; . "$SCRIPT"', {
    SCRIPT: join(folder, 'hosts', host, 'etc/systemd/system/quorate-starts.sh'),
    RUNTIME_DIRECTORY: join(folder, 'hosts', host, 'run'),
    HOST: host,
    ARRIVAL: arrival,
    NOW: now,
  });
}

/** The failed starts that the cluster remembers, as "ID@HOST". */
export function failuresOf({ cib }: ClusterState): readonly string[] {
  return [...cib.matchAll(/<node_state [^>]*uname="([^"]+)"[^]*?<\/node_state>/g)]
    .flatMap(([state, host]) => [...state.matchAll(/name="fail-count-([^#]+)#/g)].map(([, id]) => `${id}@${host}`))
    .toSorted();
}

/** What runs after some actions, as "ID@HOST". */
export function runningAfter(...outcomes: readonly Outcome[]): readonly string[] {
  const running = new Set<string>();
  for (const { actions, broken } of outcomes)
    for (const [operation, place = ''] of actions.map((action) => action.split(' ')))
      if (operation === 'start' && !broken.includes(place)) running.add(place);
      else if (operation === 'stop') running.delete(place);
  return [...running].toSorted();
}
