import { sha256 as hash } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** The SHA-256 digest as 64 hexadecimal digits. Web Crypto is no option, because it is asynchronous. */
export function sha256(bytes: Uint8Array): string {
  return bytesToHex(hash(bytes));
}
