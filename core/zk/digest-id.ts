import { sha1 } from '@noble/hashes/legacy.js';
import { toBase64 } from './base64.ts';
import { encodeUtf8 } from './utf8.ts';

/**
 * The ACL id for a name and password: `ana:hush` becomes `ana:2DEmUEDE7Qk6mQuJrgAGyKtJR7A=`. The name is hashed too.
 *
 * Source: `DigestAuthenticationProvider.generateDigest`.
 */
export function digestId(namePassword: string): string {
  const [name = ''] = namePassword.split(':', 1);
  return `${name}:${toBase64(sha1(encodeUtf8(namePassword)))}`;
}
