# "80-verify.sh --health" is a monitoring plugin. Its checks run at the same time, and share one time limit.
# The default is below the 10 s after which check_nrpe gives up.
HEALTH_SECONDS=${QUORATE_HEALTH_SECONDS:-8}

# degraded WORDS: a check reports that redundancy is lost.
degraded() { say "1 $*"; }

# broken WORDS: a check reports that a service or its storage does not work.
broken() { say "2 $*"; }

# probe SUBJECT COMMAND...: starts a check in a process group of its own, so that it can be ended if it hangs.
probe() {
  (
    say "started $BASHPID $1"
    "${@:2}"
    say "ended $BASHPID"
  ) &
}

# unit_health degraded|broken UNIT
unit_health() { systemctl is-active --quiet "$2" || "$1" "$2 is not running"; }

health_unknown() {
  say "UNKNOWN - $*"
  exit 3
}

# report_health FUNCTION ARGUMENT...: runs the probes of the function, prints one line, and exits with 0 (OK), 1 (WARNING) or 2 (CRITICAL).
report_health() {
  local end=$((SECONDS + HEALTH_SECONDS)) status=0 kind text problems='' names=(OK WARNING CRITICAL) id
  local -A waiting=()
  set +e
  export MODPROBE_OPTIONS=--dry-run
  [ $# -le 2 ] || health_unknown '--health takes no other argument. QUORATE_HEALTH_SECONDS sets its time limit'
  [ -d "$BUNDLE/hosts/$HOST" ] || health_unknown "the hostname $HOST does not match any host in this bundle"
  [ "$(id -u)" -eq 0 ] || health_unknown 'run this script as root'
  ! is_outdated || health_unknown "a plan has changed $HOST. Use the bundle of its target"
  while [ "$SECONDS" -lt "$end" ] && read -r -t $((end - SECONDS)) kind text; do
    case $kind in
      started) waiting[${text%% *}]=${text#* } ;;
      ended) unset "waiting[$text]" ;;
      1) problems+="; $text" status=$((status > 1 ? status : 1)) ;;
      2) problems="; $text$problems" status=2 ;;
    esac
  done < <(
    exec </dev/null 2>/dev/null
    set -m
    "$1"
  )
  for id in "${!waiting[@]}"; do
    kill -KILL -- "-$id" 2>/dev/null
    problems="; ${waiting[$id]} does not answer$problems" status=2
  done
  # In the output of a plugin, a vertical bar starts the performance data.
  problems=${problems//|/ }
  [ -n "$problems" ] || problems='nothing is degraded'
  say "${names[status]} - $HOST: ${problems#; }"
  exit "$status"
}
