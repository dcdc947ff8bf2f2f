/** Recognises the files whose whole content is a key, such as the one with which MongoDB's members authenticate. */

import { posix } from 'node:path';
import type { SecretCandidate } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import { asSecret } from './settings.ts';

const KEY_FILE_NAME = /key[._-]?file|\.key$|^\.netrc$/i;
/** The path after `--keyFile` or `keyFile:`. A placeholder such as `${{ dir }}` has spaces. */
const KEY_FILE_OPTION = /key[_-]?file["']?[=:\s]+["']?(?:\$\{\{[^}]*\}\})?([^\s"',}]+)/gi;

export function isKeyFileName(path: string): boolean {
  return KEY_FILE_NAME.test(posix.basename(path));
}

/** Returns the base names of the files that a command or a configuration calls key files. */
export function keyFilesNamedIn(text: string): string[] {
  return [...text.matchAll(KEY_FILE_OPTION)].map(([, path]) => posix.basename(path!));
}

/** In a PEM file, only the body of a private key is secret, and `plain-text.ts` finds that. */
export function inKeyFile(file: MappedText): SecretCandidate[] {
  return file.text.includes('-----BEGIN ') ? [] : asSecret(file, 'typed');
}
