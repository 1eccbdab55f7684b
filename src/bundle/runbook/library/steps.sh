# A script is a list of steps. Every command of a step follows "apply" or "check", as its arguments or in the block that it guards.
# A dry run prints those commands, and evaluates only the tests before "skip", which read the state of the host.
DRY_RUN=false

is_dry_run() { "$DRY_RUN"; }

# read_options ARGUMENT...: a misspelled --dry-run must not deploy anything, so every other argument is refused.
read_options() {
  local option
  for option in "$@"; do
    [ "$option" = --dry-run ] || fail "unknown argument $option. The options are --dry-run and, for 80-verify.sh, --health"
    DRY_RUN=true
    # Some tools load their kernel module even for a query.
    export MODPROBE_OPTIONS=--dry-run
  done
}

# step TITLE HOST...: succeeds, and prints the title, if the step applies to this host.
step() {
  on "${@:2}" || return 1
  STEP_TITLE=$1
  say "- $1"
}

skip() {
  if is_dry_run; then say '  nothing to do, unless an earlier step changes that'; else say '  nothing left to do'; fi
}

# apply [COMMAND...]: runs the command. Without one, it succeeds if the block that follows is to run.
apply() {
  if is_dry_run; then preview "$@"; else "$@"; fi
}

# check [COMMAND...]: like apply, but the script continues after a failure. A block is a subshell that is followed by noted.
check() {
  if is_dry_run; then
    preview "$@"
    return
  fi
  set +e
  [ $# -gt 0 ] || return 0
  (
    set -e
    "$@"
  )
  noted $?
}

# preview [COMMAND...]: prints the command. Without one, it prints the block after the calling apply or check, and fails.
preview() {
  local word line=''
  for word in "$@"; do
    if [ -n "$word" ] && is_plain_word "$word"; then line+=" $word"; else line+=" ${word@Q}"; fi
  done
  if [ $# -gt 0 ]; then
    say "  would run:$line"
    return 0
  fi
  awk -v from="${BASH_LINENO[1]}" 'NR < from { next }
    !found { found = /; then( [(])?$/; next }
    !NF { next }
    { match($0, /^ */) }
    !depth { depth = RLENGTH; print "  would run:" }
    RLENGTH < depth { exit }
    !/^ *set -e$/ { print "    " substr($0, depth + 1) }' "${BASH_SOURCE[2]}"
  return 1
}

fail_step() { fail "step \"$STEP_TITLE\" failed"; }

# Number of failed checks, in scripts that continue after a failure.
PROBLEMS=0

# noted STATUS: ends a check, and counts it if it has failed.
noted() {
  [ "$1" -eq 0 ] || PROBLEMS=$((PROBLEMS + 1))
  set -e
}
