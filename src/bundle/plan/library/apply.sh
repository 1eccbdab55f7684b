USAGE='Usage: apply.sh [--check | --undo] [--yes] [--done STEP]... [--allow-drift]'
FOLDER=$(cd "$(dirname "$0")" && pwd)
MODE=apply YES='' DONE=' ' ALLOW_DRIFT=''
# The copy of this folder on each host that was reached, by its position in HOSTS.
COPIES=()

say() { printf '%s\n' "$*"; }

fail() {
  printf 'apply.sh: %s\n' "$*" >&2
  exit 1
}

# ask QUESTION: succeeds if the answer on standard input is yes.
ask() {
  local answer=
  printf '%s [y/N] ' "$1"
  read -r answer || say ''
  case $answer in y | Y | yes) ;; *) return 1 ;; esac
}

# shell_on HOST COMMAND: runs a shell command on the host with that position in HOSTS.
shell_on() {
  # shellcheck disable=SC2086 # QUORATE_SSH can have options.
  if [ "${HOSTS[$1]}" = "$(uname -n)" ]; then sh -c "$2"; else ${QUORATE_SSH:-ssh} "${HOSTS[$1]}" "$2"; fi
}

# piped_to HOST ACTION [ARGUMENT]: runs steps/run.sh as root on the host, with our standard input.
piped_to() {
  local command="env CONFIRM='${CONFIRM:-}' bash ${COPIES[$1]}/steps/run.sh $2 ${3:-}"
  shell_on "$1" "if [ \"\$(id -u)\" -eq 0 ]; then $command; else sudo -n $command; fi"
}

at() { piped_to "$@" </dev/null; }

# on_all ACTION [ARGUMENT]: runs the action on every host, and fails afterward if it failed on one.
on_all() {
  local host status=0
  for host in ${COPIES[@]+"${!COPIES[@]}"}; do at "$host" "$@" || status=1; done
  return "$status"
}

remove_copies() {
  local host
  for host in ${COPIES[@]+"${!COPIES[@]}"}; do shell_on "$host" "rm -rf ${COPIES[$host]}" </dev/null || true; done
}

# answers HOST: succeeds if a login works within QUORATE_WAIT seconds.
answers() {
  local login end=$((SECONDS + ${QUORATE_WAIT:-30}))
  [ "${HOSTS[$1]}" != "$(uname -n)" ] || return 0
  # shellcheck disable=SC2086 # QUORATE_SSH can have options.
  ${QUORATE_SSH:-ssh} "${HOSTS[$1]}" true </dev/null >/dev/null 2>&1 &
  login=$!
  while kill -0 "$login" 2>/dev/null; do
    [ "$SECONDS" -lt "$end" ] || kill -KILL "$login" 2>/dev/null || true
    sleep 0.2
  done
  wait "$login"
}

# skip_host HOST: takes the host out of all steps.
skip_host() {
  local step hosts
  say "${HOSTS[$1]} cannot be reached. The plan removes it, so everything on it is skipped. Do not start it again with its old configuration."
  for step in "${!STEP_HOSTS[@]}"; do
    hosts=" ${STEP_HOSTS[$step]} "
    STEP_HOSTS[step]=${hosts/ $1 / }
  done
}

connect() {
  local host copy name
  trap remove_copies EXIT
  for host in "${!HOSTS[@]}"; do
    if [[ " $LEAVING " == *" $host "* ]] && ! answers "$host" 2>/dev/null; then
      skip_host "$host"
      continue
    fi
    # shellcheck disable=SC2016 # The host expands it.
    copy=$(tar -C "$FOLDER" -cf - . | shell_on "$host" 'd=$(mktemp -d) && tar -C "$d" -xmof - && chmod 700 "$d" && echo "$d"' | tail -n 1) ||
      fail "cannot reach ${HOSTS[$host]}. Check that ${QUORATE_SSH:-ssh} ${HOSTS[$host]} logs in without a question"
    [[ $copy =~ ^/[A-Za-z0-9_./-]+$ ]] || fail "cannot copy the plan to ${HOSTS[$host]}"
    COPIES[host]=$copy
    name=$(at "$host" name) || fail "cannot run commands as root on ${HOSTS[$host]}"
    [ "$name" = "${HOSTS[$host]}" ] || fail "${HOSTS[$host]} has the hostname $name (uname -n)"
  done
}

verify() {
  local progress
  progress=$(on_all progress)
  say 'Comparing the hosts with the configuration that the plan starts from'
  on_all compare start || [ -n "$ALLOW_DRIFT" ] ||
    fail 'the live configuration has changed, so no step was run. Collect it again and make a new plan'
  if [[ $progress == *complete* ]] && ! on_all compare after >/dev/null; then
    # The change was made once and then reverted in another way, so the records of its steps no longer hold.
    [ "$MODE" = check ] || on_all reset
    progress=
  fi
  say 'Checking that the cluster is healthy'
  on_all health && return 0
  [[ $progress == *begun* ]] || fail 'the cluster is not healthy, so no step was run'
  say 'This plan has stopped halfway, which can be the cause.'
  [ "$MODE" = check ] || ask 'Continue?' || fail 'the cluster is not healthy. Wait for it to recover, or run apply.sh --undo'
}

# pending STEP: prints the hosts on which the step is still to be done.
pending() {
  local host
  for host in ${STEP_HOSTS[$1]}; do at "$host" "done" "$1" || printf '%s ' "$host"; done
}

# preview STEP HOSTS: shows the prediction for a step. The status is 3 if more would happen than the plan says.
preview() { [[ ${FLAGS[$1]} != *preview* ]] || [ -z "$2" ] || at "${2%% *}" preview "$1"; }

announce() {
  say "Step $1 of ${#TITLES[@]}: ${TITLES[$1]} (${IMPACTS[$1]})"
  [ -z "${NOTES[$1]}" ] || say "  ${NOTES[$1]}"
}

# passes STEP: succeeds if the check of a manual step holds on all its hosts.
passes() {
  local host
  for host in ${STEP_HOSTS[$1]}; do at "$host" check "$1" || return 1; done
}

# manual_step STEP: the result is recorded, because a later step can undo what the check tests.
manual_step() {
  local again="do step $1 by hand as README.md describes, then run this script again"
  [[ ${FLAGS[$1]} != *last* ]] || { say '  This step is left to you.'; return 0; }
  if [ "${#COPIES[@]}" -gt 0 ] && on_all passed "$1"; then say '  already done'; return 0; fi
  if [[ ${FLAGS[$1]} == *ask* && $DONE != *" $1 "* ]]; then ask "Have you done step $1?" || fail "$again with --done $1"; fi
  passes "$1" || [[ -n $ALLOW_DRIFT && $DONE == *" $1 "* ]] ||
    fail "the check has failed: $again. If you have done it in another way, add --done $1 --allow-drift"
  [[ ${FLAGS[$1]} != *ask* ]] || on_all pass "$1"
}

require_same() {
  local host first='' value
  for host in ${STEP_HOSTS[$1]}; do
    value=$(at "$host" same "$1") || fail "step $1 failed on ${HOSTS[$host]}"
    [ "${first:=$value}" = "$value" ] || fail "step $1 failed: ${HOSTS[$host]} has $value, but another host has $first"
  done
}

run_step() {
  local host hosts status=0 from=${SOURCES[$1]}
  [[ ${STEP_HOSTS[$1]} == *[0-9]* ]] || { say '  skipped, because its hosts cannot be reached'; return 0; }
  hosts=$(pending "$1")
  [ -n "$hosts" ] || say '  already done'
  preview "$1" "$hosts" || status=$?
  if [ "$status" -eq 3 ]; then
    ask 'Pacemaker would interrupt more than the plan says. Continue?' || fail "step $1 was not run"
  elif [ "$status" -ne 0 ]; then
    fail "step $1 cannot be prepared, and was not run"
  elif [ -n "$hosts" ] && [ "${IMPACTS[$1]}" = interrupts ] && [ -z "$YES" ]; then
    ask 'This step interrupts services. Continue?' || fail "step $1 was not run. Run this script again when services may be interrupted"
  fi
  for host in ${STEP_HOSTS[$1]}; do
    if [[ " $hosts" == *" $host "* ]]; then
      [ -z "$from" ] || at "$from" send "$1" | piped_to "$host" receive "$1" || fail "cannot copy the files of step $1 from ${HOSTS[$from]} to ${HOSTS[$host]}"
      at "$host" run "$1" || fail "step $1 failed on ${HOSTS[$host]}. Fix the cause and run this script again, or run apply.sh --undo"
    fi
    at "$host" check "$1" || fail "the check of step $1 failed on ${HOSTS[$host]}. Fix the cause and run this script again, or run apply.sh --undo"
  done
  [[ ${FLAGS[$1]} != *same* ]] || require_same "$1"
}

apply() {
  local step
  verify
  for step in "${!TITLES[@]}"; do
    [[ ${FLAGS[$step]} == *preview* ]] || continue
    say "Prediction for step $step: ${TITLES[$step]}"
    preview "$step" "$(pending "$step")" || case $? in
      3) say '  The steps before it can change this prediction. It is repeated before the step runs.' ;;
      *) say '  No prediction yet. This error is expected if the step needs something that an earlier one adds. If the error remains, the script stops before this step.' ;;
    esac
  done
  [ "$MODE" = apply ] || { say 'The plan can be applied. No step was run.'; return 0; }
  for step in "${!TITLES[@]}"; do
    announce "$step"
    if [ "${IMPACTS[$step]}" = manual ]; then manual_step "$step"; else run_step "$step"; fi
  done
  on_all compare after || fail 'the steps have run, but the configuration is not yet that of the target'
  on_all complete
  say "$AFTERWARD"
  say 'The plan has been applied.'
}

undo() {
  local step host hosts
  on_all unedited || [ -n "$ALLOW_DRIFT" ] ||
    fail 'restoring the files would discard these later edits, so nothing was undone. To discard them, add --allow-drift'
  [ -n "$YES" ] || ask 'Undoing the steps can interrupt services. Continue?' || fail 'nothing was undone'
  for ((step = ${#TITLES[@]}; step > 0; step--)); do
    hosts=
    for host in ${STEP_HOSTS[$step]}; do ! at "$host" begun "$step" || hosts+="$host "; done
    [ -n "$hosts" ] || continue
    say "Undoing step $step: ${TITLES[$step]}"
    [ -z "${UNDO_NOTES[$step]}" ] || say "  not undone: ${UNDO_NOTES[$step]}"
    for host in $hosts; do at "$host" undo "$step" || fail "step $step could not be undone on ${HOSTS[$host]}"; done
  done
  on_all reset
  say 'The steps that have an undo were reverted. Manual steps are left to you.'
}

while [ $# -gt 0 ]; do
  case $1 in
    --check | --undo) MODE=${1#--} ;;
    --yes) YES=1 ;;
    --allow-drift) ALLOW_DRIFT=1 ;;
    --done) [[ ${2:-} =~ ^[0-9]+$ ]] || fail "$USAGE"; DONE+="$2 "; shift ;;
    --help) say "$USAGE"; exit 0 ;;
    *) fail "$USAGE" ;;
  esac
  shift
done
[[ ${CONFIRM:-} != *\'* ]] || fail 'CONFIRM must not contain a quote'
[[ ${QUORATE_WAIT:-30} =~ ^[1-9][0-9]*$ ]] || fail 'QUORATE_WAIT must be a number of seconds'
[ -z "$WARNING" ] || say "$WARNING"
connect
if [ "$MODE" = undo ]; then undo; else apply; fi
