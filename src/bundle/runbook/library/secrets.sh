# make_word NAME TITLE LETTERS: generates a random alphanumeric secret.
make_word() {
  local word=
  begin "$2"
  if [ -s "$SECRETS/$1" ]; then
    say '  already exists'
    return 0
  fi
  while [ "${#word}" -lt "$3" ]; do
    word+=$(head -c 64 /dev/urandom | base64 -w 0 | tr -dc 'A-Za-z0-9')
  done
  (umask 077 && mkdir -p "$SECRETS" && printf '%s\n' "${word:0:$3}" >"$SECRETS/$1")
}

# make_file NAME TITLE: generates a secret by calling make_secret.
make_file() {
  begin "$2"
  if [ -s "$SECRETS/$1" ]; then
    say '  already exists'
    return 0
  fi
  (umask 077 && mkdir -p "$SECRETS" && make_secret "$SECRETS/$1")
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

# need_copy NAME TITLE HOST: requires a copy of the secret that was generated on HOST.
need_copy() {
  begin "$2"
  need_file "$1" "copy $SECRETS/$1 from $3 into $SECRETS on this host"
}

# need_secret NAME TITLE: requires a secret that the administrator enters.
need_secret() {
  begin "$2"
  need_file "$1" "write the secret to $SECRETS/$1"
}
