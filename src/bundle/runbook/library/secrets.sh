# make_word NAME LETTERS: generates a random alphanumeric secret.
make_word() {
  local word=
  if [ -s "$SECRETS/$1" ]; then
    say '  already exists'
    return 0
  fi
  while [ "${#word}" -lt "$2" ]; do
    word+=$(head -c 64 /dev/urandom | base64 -w 0 | tr -dc 'A-Za-z0-9')
  done
  (umask 077 && mkdir -p "$SECRETS" && printf '%s\n' "${word:0:$2}" >"$SECRETS/$1")
}

# make_file NAME COMMAND...: generates a secret with a command, whose last argument is the file to write.
make_file() {
  if [ -s "$SECRETS/$1" ]; then
    say '  already exists'
    return 0
  fi
  (umask 077 && mkdir -p "$SECRETS" && "${@:2}" "$SECRETS/$1")
}

# need_file NAME WORDS: prints instructions if the secret is missing. Otherwise, makes it readable only by root.
need_file() {
  if [ ! -s "$SECRETS/$1" ]; then
    say "  missing: $2. See secrets/README.md for the commands" >&2
    noted 1
  else
    chown root:root "$SECRETS/$1"
    chmod 600 "$SECRETS/$1"
  fi
}

# need_copy NAME HOST: requires a copy of the secret that was generated on HOST.
need_copy() {
  need_file "$1" "copy $SECRETS/$1 from $2 into $SECRETS on this host"
}

# need_secret NAME: requires a secret that the administrator enters.
need_secret() {
  need_file "$1" "write the secret to $SECRETS/$1"
}
