import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { dataPlaces } from '../serviceData/dataPlaces.ts';

/**
 * An awk program for the output of `doveconf -n`. It prints the setting and the path of each mail store and separate inbox, in the syntax of
 * Dovecot 2.3 and 2.4, and resolves the home directory if `mail_home` sets it.
 */
const MAIL_PATHS = String.raw`
  function add(path) { names[++count] = $1; paths[count] = path }
  { value = $0; sub(/^[^=]*= */, "", value) }
  $1 == "mail_home" { home = value }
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
  }`;

/** Warns if Dovecot stores mail outside the storage that fails over. It does not fail, because the user database can override every path. */
export function dovecotSteps(context: ViewContext): readonly RunbookStep[] {
  return dataPlaces(context)
    .filter(({ service }) => service.role === 'dovecot')
    .map(({ service, hostId, mount }) => {
      const places = [mount.path, ...(service.directories ?? [])].map((path) => `${quoteShell(path)}/*`);
      const remedy = quoteShell(`Set it to a path in ${service.dataPath}, unless the user database does`);
      return {
        phase: 'verify',
        stage: 'data-check',
        title: 'Check that Dovecot stores mail on its designated storage',
        hostIds: [hostId],
        elementIds: [service.id, mount.id],
        run: `paths=$(doveconf -n | awk '${MAIL_PATHS}') || fail 'doveconf cannot read the configuration of Dovecot'
while read -r setting path; do
  case $path/ in
    / | ${places.join(' | ')}) ;;
    *) caution "mail in $path ($setting) does not fail over." ${remedy} ;;
  esac
done <<<"$paths"`,
      };
    });
}
