/** Finds the secrets in the `files` of a real process that the readers of the common formats miss. */

import type { SecretCandidate } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import { asSecret, inSetting } from './settings.ts';

/** A line such as `auth_pass VALUE`, without `=` or `:`. */
const DIRECTIVE = /^[ \t]*([\w.-]+)[ \t]+(".*"|[^\s=:]\S*?);?[ \t\r]*$/dgm;
const PGPASS_PASSWORD = /^(?:[^:#\n]*:){4}(.+)/dgm;
const REDIS_ACL_PASSWORD = / >(?<=^user .*)(\S+)/dgm;
/** Patroni's `auth_data` has the ZooKeeper login as `digest: USER:PASSWORD`. */
const DIGEST_PASSWORD = /\bdigest["']?: +["']?[\w.-]+:([^\s"',}]+)/dg;

export function inServiceFile(name: string, file: MappedText): SecretCandidate[] {
  const passwords = [
    ...(name.includes('pgpass') ? file.matches(PGPASS_PASSWORD) : []),
    ...file.matches(REDIS_ACL_PASSWORD),
    ...(file.text.includes('auth_data') ? file.matches(DIGEST_PASSWORD) : []),
  ];
  const directives = [...file.text.matchAll(DIRECTIVE)].flatMap(({ 1: key = '', indices }) =>
    inSetting(key, file.slice(...indices![2]!)),
  );
  return [...passwords.flatMap((password) => asSecret(password, 'named')), ...directives];
}
