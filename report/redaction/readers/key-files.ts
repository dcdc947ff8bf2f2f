/** Recognises the files whose whole content is a key, such as the one with which MongoDB's members authenticate. */

import { posix } from 'node:path';
import type { SecretCandidate } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import { asSecret } from './settings.ts';

const KEY_FILE_NAME = /key[._-]?file|^\.netrc$/i;
const SETTING = /(?:key|pw|pass(?:word|wd|phrase)?|secret|token)[_-]?file/.source;
/** What precedes the path: `--keyFile `, a directive such as `tls-key-file `, `keyFile: ` or `KEY_FILE=`. */
const BEFORE_PATH = String.raw`(?:^[ \t]*|\s-)[\w.-]*${SETTING}[ \t]+|${SETTING}["']?[ \t]*[=:][ \t]*`;
/** A placeholder such as `${{ dir }}` has spaces. */
const PATH = /["']?(?:\$\{\{[^}]*\}\})?([^\s"',;}]+)/.source;
const KEY_FILE_OPTION = new RegExp(`(?:${BEFORE_PATH})${PATH}`, 'gim');

export function isKeyFileName(path: string): boolean {
  return KEY_FILE_NAME.test(posix.basename(path));
}

/** Returns the base names of the files that a command or a configuration calls key or password files. */
export function keyFilesNamedIn(text: string): string[] {
  const names = [...text.matchAll(KEY_FILE_OPTION)].map(([, path]) => posix.basename(path!));
  // Only one field of its lines is secret.
  return names.filter((name) => !name.includes('pgpass'));
}

/** A script such as `make-keyfile` is no key. In a PEM file, only a private key is secret, and `plain-text.ts` finds that. */
export function inKeyFile(file: MappedText): SecretCandidate[] {
  return file.text.startsWith('#!') || file.text.includes('-----BEGIN ')
    ? []
    : asSecret(file, 'typed');
}
