import { rewrite, type Normalized } from '#core/model/valueFormat.ts';

/** The name of the 389 Directory Server instance of an LDAP service. */
export function ldapInstanceOf({ instanceName }: { readonly instanceName?: string | undefined }): string {
  return instanceName ?? 'kolab';
}

/**
 * True for a name that dscreate accepts (lib389, instance/setup.py) and that needs no quoting in a shell, path or unit name. `:` and `@` are
 * separators in Pacemaker agents and unit names. A leading `slapd-` is invalid, because the tools strip it from their argument.
 */
export function isLdapInstanceName(text: string): boolean {
  return /^(?!admin$|slapd-)\w[\w-]{0,79}$/.test(text);
}

/** Normalizes an instance name by removing the `slapd-` prefix. */
export function ldapInstanceFormat(text: string): Normalized {
  return rewrite(text, ['the prefix "slapd-"', (name) => name.replace(/^(slapd-)+(?=.)/, '')]);
}
