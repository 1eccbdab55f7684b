# need_bindable MOUNT TARGET UNIT BOUND...: reads the directories of a service from standard input. Exits unless each one is
# in a BOUND directory or on the mount, and unless all BOUND directories can be switched to the same paths under TARGET.
need_bindable() {
  local directory bound
  for bound in "${@:4}"; do
    if { bound_to "$bound" >/dev/null || resolves_under "$bound" "$1"; } && [ "$(data_path_of "$bound")" != "$(realpath -m "$2$bound")" ]; then
      fail "the data of $bound is in $(data_path_of "$bound"), but the design expects it in $2$bound. Correct the data directory of the service in the design"
    fi
    if [ -L "$bound" ] && resolves_under "$bound" "$1"; then
      fail "$bound is a symbolic link into $1, but this bundle needs a mount point there. If Quorate 0.1.0 created it, deploy a bundle of Quorate 0.5.0 first. Otherwise stop $3 on all hosts, and remove the link"
    fi
  done
  while read -r directory; do
    if is_hidden "$directory" "$1"; then
      fail "$directory contains data that the mount at $1 would hide. Move the data elsewhere, and copy it to the mounted filesystem before the service starts"
    fi
    for bound in "${@:4}"; do
      case $directory in "$bound" | "$bound"/*) continue 2 ;; esac
    done
    if [ -L "$directory" ] || ! resolves_under "$directory" "$1"; then
      fail "$3 is configured to use $directory, which this bundle does not mount. List all directories of the service under Directories to move in the design, or configure a directory under $1"
    fi
  done
}

# are_bound DIRECTORY...: succeeds if bind_data has turned all of the directories into mount points.
are_bound() {
  local directory
  for directory in "$@"; do
    { [ -d "$directory" ] && [ ! -L "$directory" ] && bound_to "$directory" >/dev/null; } || return 1
  done
}

# bind_data TARGET DIRECTORY...: turns each directory into an empty mount point for the same path under TARGET, and keeps the original.
bind_data() {
  local directory
  for directory in "${@:2}"; do
    if are_bound "$directory"; then continue; fi
    set_aside "$directory" "$directory.before-quorate"
    mkdir -p "$STATE/$DESIGN"
    bound_to "$directory" >/dev/null || printf '%s %s\n' "$directory" "$1$directory" >>"$STATE/$DESIGN/binds"
    (umask 022 && mkdir -p "$directory") || fail "cannot create the mount point $directory"
    if selinuxenabled 2>/dev/null; then restorecon "$directory"; fi
  done
}

# has_fcontext_equivalence DIRECTORY...: succeeds if the SELinux policy labels the source of each mount point like the mount point.
has_fcontext_equivalence() {
  local directory
  for directory in "$@"; do
    [ "$(matchpathcon -n "$(data_path_of "$directory")")" = "$(matchpathcon -n "$directory")" ] || return 1
  done
}

# add_fcontext_equivalence DIRECTORY...: adds the rules that keep these labels when the filesystem is relabeled (semanage-fcontext(8), -e).
add_fcontext_equivalence() {
  local directory
  for directory in "$@"; do
    has_fcontext_equivalence "$directory" || semanage fcontext -a -e "$directory" "$(data_path_of "$directory")" ||
      fail "cannot add the SELinux rule for $(data_path_of "$directory"). Check semanage fcontext -l -C for a conflicting rule"
  done
}

# label_data MOUNT: applies the SELinux policy to the mount point and to the data of each directory from standard input.
label_data() {
  local directory
  selinuxenabled || return 0
  restorecon "$1"
  while read -r directory; do
    restorecon -R "$(data_path_of "$directory")" || fail "cannot label $(data_path_of "$directory")"
  done
}

# has_label DIRECTORY: succeeds if the directory has the SELinux type that the policy assigns to its path, or SELinux is off.
has_label() {
  ! selinuxenabled || [ "$(stat -c %C "$1" | cut -d: -f3)" = "$(matchpathcon -n "$1" | cut -d: -f3)" ]
}
