# The set_ functions replace the default of a package, and only while no data is in that place. Any other setting is the
# administrator's, and the need_ functions check it.

# is_in_places PATH PLACE...: succeeds if the path is in one of the places, or is a link into one.
is_in_places() {
  local place
  [[ $1 == /* ]] || return 1
  for place in "${@:2}"; do
    if [[ $1/ == "$place"/* ]] || resolves_under "$1" "$place"; then return 0; fi
  done
  return 1
}

# mail_paths: prints the setting and the path of each mail store and separate inbox, in the syntax of Dovecot 2.3 and 2.4. It resolves
# the home directory if mail_home or the user database sets it in the configuration.
mail_paths() {
  doveconf -n | awk '
    function add(path) { names[++count] = $1; paths[count] = path }
    { value = $0; sub(/^[^=]*= */, "", value) }
    $1 == "mail_home" && home == "" { home = value }
    /^userdb/ { inUsers = 1 }
    inUsers && $1 == "home" { home = value }
    inUsers && match($0, / home=[^ ]+/) { home = substr($0, RSTART + 6, RLENGTH - 6) }
    /^}/ { inUsers = 0 }
    $1 == "mail_path" { isSet = 1 }
    $1 == "mail_path" || $1 == "mail_inbox_path" { add(value) }
    $1 == "mail_location" {
      isSet = 1
      fields = split(value, part, ":")
      add(part[2])
      for (at = 3; at <= fields; at++) if (sub(/^INBOX=/, "", part[at])) add(part[at])
    }
    END {
      if (!isSet) { names[++count] = "default"; paths[count] = "~" }
      for (at = 1; at <= count; at++) {
        if (home != "" && match(paths[at], /^(~|%h|%[{]home[}])/)) paths[at] = home substr(paths[at], RLENGTH + 1)
        if (paths[at] ~ "^[~%/]") print names[at], paths[at]
      }
    }' || fail 'doveconf cannot read the configuration of Dovecot'
}

# local_mail: prints the mailboxes in the default places of Dovecot. Root and other system users cannot log in (first_valid_uid).
local_mail() {
  local uid home
  {
    find /var/mail/ -mindepth 1 -maxdepth 1 ! -name root ! -empty || true
    getent passwd | while IFS=: read -r _ _ uid _ _ home _; do
      [ "$uid" -lt 500 ] || find "$home/mail/" "$home/Maildir/" -maxdepth 0 ! -empty || true
    done
  } 2>/dev/null || true
}

DOVECOT_FILE=/etc/dovecot/conf.d/99-quorate.conf

# set_mail_location DIRECTORY: gives each user a maildir there.
set_mail_location() {
  local paths found text="mail_location = maildir:$1/%u"
  if [ ! -e "$DOVECOT_FILE" ]; then
    paths=$(mail_paths)
    if grep -qvE '^[a-z_]+ (~|(~|/home/%[^/]*)/(mail|Maildir)|/var/mail/%[^/]*)$' <<<"$paths"; then
      say '  the mail location is not the default, and is kept'
      return 0
    fi
    found=$(local_mail | head -n 1) || true
    [ -z "$found" ] ||
      fail "$found holds mail, which Dovecot would no longer find. Move it aside, run this script again, and import it later with doveadm import"
  fi
  dovecot --version | grep '^2\.[0-3]\.' >/dev/null ||
    text="mail_driver = maildir"$'\n'"mail_path = $1/%{user}"$'\n'"mail_inbox_path = ."
  write_if_changed "$DOVECOT_FILE" "# Written by Quorate. A setting in local.conf takes precedence."$'\n'"$text"
  remember "$DOVECOT_FILE"
}

# set_mail_spool DIRECTORY: with the final slash, local(8) delivers to the maildirs of set_mail_location.
set_mail_spool() {
  [ -e "$DOVECOT_FILE" ] || return 0
  case $(postconf -h mail_spool_directory) in
    /var/mail | /var/spool/mail)
      back_up_original /etc/postfix/main.cf
      postconf -e "mail_spool_directory = $1/"
      ;;
  esac
}

# need_mail_paths DIRECTORY PLACE...
need_mail_paths() {
  local paths setting path
  paths=$(mail_paths)
  while read -r setting path; do
    [ -z "$path" ] || is_in_places "$path" "${@:2}" ||
      fail "mail in $path ($setting) does not fail over. Set it to a path in $1. If the user database returns home directories there, enter their pattern as mail_home"
  done <<<"$paths"
}

# document_roots: prints the root and alias directives of nginx.
document_roots() {
  nginx -T 2>/dev/null | sed 's/#.*//' | tr ';{}' '\n' | awk '$1 == "root" || $1 == "alias" { gsub(/["\047]/, ""); print $2 }'
}

# has_document_root PLACE...
has_document_root() {
  local root
  while read -r root; do
    if is_in_places "$root" "$@"; then return 0; fi
  done < <(document_roots)
  return 1
}

# set_document_root DIRECTORY: changes the root of the packaged site, unless a site uses the directory or files were added there.
set_document_root() {
  local file root
  if has_document_root "$1"; then return 0; fi
  for file in /etc/nginx/sites-available/default /etc/nginx/nginx.conf; do
    root=$(grep -m 1 -soP '^\s*root\s+\K(/var/www/html|/usr/share/nginx/html|/srv/www/htdocs)(?=/?;)' "$file") || continue
    [ -z "$(find "$root/" -type f ! -name 'index*.html' ! -name '[45]0?.html' ! -name '*logo.png' ! -name poweredby.png 2>/dev/null)" ] || continue
    back_up_original "$file"
    sed -i --follow-symlinks -E "0,\|^(\s*root\s+)$root/?;|s||\1$1;|" "$file"
    say "  $file"
  done
}

# need_document_root DIRECTORY PLACE...
need_document_root() {
  has_document_root "${@:2}" ||
    fail "no site of nginx has its root on the storage that fails over. Check nginx -T, and set a root in $1. If nginx has no data, remove its data directory from the design"
}

# need_share_paths DIRECTORY PLACE...: checks the shares to which users can write.
need_share_paths() {
  local shares path share
  shares=$(testparm --suppress-prompt 2>/dev/null | awk -F ' = ' '
    function end() { if (share == "[global]") usual = writable; else if (writable && !printer) print (path == "" ? "~" : path) "\t" share }
    /^\[/ { if (share != "") end(); share = $0; path = ""; printer = 0; writable = usual }
    $1 == "\tpath" { path = $2 }
    $1 == "\tprintable" { printer = $2 == "Yes" }
    $1 == "\tread only" { writable = $2 == "No" }
    $1 == "\twrite list" { writable = 1 }
    END { end() }') || fail 'testparm cannot read the configuration of Samba'
  while IFS=$'\t' read -r path share; do
    [ -z "$path" ] || is_in_places "$path" "${@:2}" ||
      fail "files in the share $share ($path) do not fail over. In /etc/samba/smb.conf, set its path to a new subdirectory of $1, or remove it"
  done <<<"$shares"
}

# need_guest_disks DOMAIN_XML PLACE...: checks the writable disks that are files, and that libvirt does not start the guest by itself.
need_guest_disks() {
  local image
  [ ! -L "/etc/libvirt/qemu/autostart/$(basename "$1")" ] ||
    fail "libvirt starts this guest at boot, so it could run on two hosts at once. Run virsh autostart --disable $(basename "$1" .xml)"
  # A definition on a mount that fails over is checked on the host that has it.
  [ -r "$1" ] || return 0
  while read -r image; do
    is_in_places "$image" "${@:2}" || fail "the disk image $image does not fail over. Move it to the data directory of the guest, and correct $1"
  done < <(tr "'" '"' <"$1" | awk -v RS='<' '
    /^disk[ \t\n>]/ { isDisk = $0 !~ /device="(cdrom|floppy)"/; image = "" }
    isDisk && image == "" && /^source[ \t\n]/ && match($0, /file="[^"]*/) { image = substr($0, RSTART + 6, RLENGTH - 6) }
    /^readonly/ { isDisk = 0 }
    /^\/disk/ { if (isDisk && image != "") print image; isDisk = 0 }')
}
