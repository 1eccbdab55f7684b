// collect.sh has the same rules in awk. tests/integration/collectScript.test.ts compares the two.

const SECRET_WORD =
  /passw(or)?d|pass(phrase|code|key)|bearer|secret|community|token|pwd|cookie|psk|authorization|masterauth|hexadecimal_kg|(api|access|auth|private|shared|encryption|account|license)[_-]?key|(^|[^a-z])pass([^a-z]|$)|(pass|(^|[^a-z]|bind|root|admin)pw)[0-9]*$|(^-*|(user|admin|so|key|hsm|card|tpm)[_.-]?)pin(code)?[0-9]*$|(^|[^a-z])t?otp[0-9]*$/;
/** Matches names that only mention a secret: flags and settings such as `--no-password` and `token_timeout`. */
const ORDINARY_NAME =
  /^-+(no|skip|ask)-|(by|com|multi)pass$|[_.-](timeout|ttl|lifetime|length|size|type|method|mode|policy|encryption|stdin|prompt|const|retransmit|coefficient|warning)$/;
const REFERENCE_NAME = /(file|path|dir|script|command|cmd)$/;
const SYSTEM_PATH = /^\/(etc|root|home|var|usr|opt|srv|run)\/\S*$/;
const SWITCH_VALUE = /^(yes|no|true|false|on|off|none)$/i;

/** A quick prefilter. It matches whatever could be a secret: part of a name, a short option, a URL with a user, or an XML entity. */
const HINT =
  /pass|pw|pin|otp|bearer|secret|community|token|cookie|psk|auth|_kg|key[^=]|(api|access|private|shared|encryption|account|license).?key|user|login|cred|identified|[^\w.-]-[a-z]|^-|@|&#/i;

/** A quick test of whether a text may contain a secret and needs a full scan. Most lines do not. */
export function mayHaveSecret(text: string): boolean {
  return HINT.test(text);
}

/** Whether a setting of this name holds a secret or the path to a secret. */
export function isSecretName(name: string): boolean {
  const lower = name.toLowerCase();
  return SECRET_WORD.test(lower) && !ORDINARY_NAME.test(lower);
}

/** Whether the value of such a name can hold a user name with a password: `user=me%PASSWORD`, `auth=me:PASSWORD`. */
export function isAccountName(name: string): boolean {
  return /(^-u|user|username|login|auth|credentials?|creds)$/i.test(name);
}

/** The offset of the secret in a setting's value, if the name indicates a secret. The secret extends to the end of the value. */
export function secretOffset(name: string, value: string): number | undefined {
  const lower = name.toLowerCase();
  if (isSecretName(name)) {
    const isPath =
      (SYSTEM_PATH.test(value) && !/^-*pass(w(or)?d)?$/.test(lower)) ||
      (REFERENCE_NAME.test(lower) && /^\/\S*$/.test(value));
    // Corosync's token is a timeout.
    const isTimeout = lower.endsWith('token') && /^\d{1,6}$/.test(value);
    return value === '' || isPath || isTimeout || SWITCH_VALUE.test(value) ? undefined : 0;
  }
  const [prefix, user, separator] = (isAccountName(name) && /^([^\s:%=,]+)([:%])(?=[^])/.exec(value)) || [];
  // An iSCSI name contains a colon.
  if (prefix === undefined || value.startsWith('iqn.')) return undefined;
  const rest = value.slice(prefix.length);
  const isGroup = !/(auth|credentials?|creds)$/.test(lower) && (rest === user || /^\d+$/.test(rest));
  return separator === ':' && (isGroup || rest.startsWith('//')) ? undefined : prefix.length;
}

/** The short option with which a program takes a password. */
export function passwordOptionOf(program: string): string | undefined {
  if (/^(mysql|mariadb|sshpass$|mongo|fence_)/.test(program)) return '-p';
  if (/^(redis|valkey)-cli$/.test(program)) return '-a';
  if (/^ldap[a-z]+$/.test(program)) return '-w';
  return program === 'ipmitool' ? '-P' : undefined;
}
