# policy_type_of PATH: prints the SELinux type that the policy assigns to the path.
policy_type_of() { matchpathcon -n "$1" | cut -d: -f3; }

# has_content_type DIRECTORY: succeeds if the policy assigns more than a generic type. Such a type is never replaced, because
# other software may depend on it, as in /home.
has_content_type() {
  case $(policy_type_of "$1") in
    '' | '<<none>>' | default_t | mnt_t | usr_t | var_t | var_lib_t | var_spool_t) return 1 ;;
  esac
}

# label_content MOUNT DIRECTORY: applies the policy to the directory, and lets services traverse its unlabeled parents on the mount.
label_content() {
  local up=$2
  selinuxenabled || return 0
  restorecon -R "$2" || fail "cannot label $2"
  until [ "$up" = "$1" ] || [ "$up" = / ]; do
    up=$(dirname "$up")
    if [[ $(stat -c %C "$up") == *:unlabeled_t:* ]]; then chcon --reference=/var/lib "$up"; fi
  done
}

# check_content MOUNT DIRECTORY TYPE: exits if the mounted directory lacks the label of the policy. Warns if that is not TYPE.
check_content() {
  selinuxenabled || return 0
  [ "$(policy_type_of "$2")" = "$3" ] ||
    caution "the SELinux policy assigns $(policy_type_of "$2") to $2. If its service is denied access, assign $3 with semanage fcontext and run restorecon -R"
  ! mountpoint -q "$1" || has_label "$2" || fail "$2 does not have the SELinux label that the policy assigns. Run restorecon -R $2"
}
