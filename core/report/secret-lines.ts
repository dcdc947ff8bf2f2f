/** Masks the secrets in a line of a file, also where the name that gives them away is in an earlier line. */

import { SECRET_MASK } from '../base/util/secret-names.ts';
import { isMaskedName, maskSecrets } from '../redaction/secrets.ts';

/** A property whose value has not ended yet. */
const OPEN_PROPERTY = /<name>\s*([\w.-]+)\s*<\/name>\s*(<value>[^<]*)?$/;
const OPEN_PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----[^-:]*$/;
const YAML_BLOCK = /([\w.-]+)["']?: +[|>][+-]?\s*$/;
/** No secret has more lines. */
const MAX_LINES = 100;

/** Returns the mask for the line with this index, or for a start of that line. */
export function maskFor(lines: readonly string[], index: number): (text: string) => string {
  const earlier = lines.slice(Math.max(0, index - MAX_LINES), index);
  const line = lines[index]!;
  const [, name = '', hasBegun] = OPEN_PROPERTY.exec(earlier.join('\n')) ?? [];
  const isInProperty = isMaskedName(name);
  if (isInProperty && !hasBegun)
    return (text) => maskSecrets(text.replace(/^(\s*<value>)[^<]+/, `$1${SECRET_MASK}`));
  const isBareValue = !line.includes(': ') && (isInProperty || isInPrivateKey(earlier));
  if (!isBareValue && !isInSecretBlock(earlier, line)) return maskSecrets;
  return (text) => maskSecrets(text.replace(/^(\s*)[^\s<][^<]*/, `$1${SECRET_MASK}`));
}

function isInPrivateKey(earlier: readonly string[]): boolean {
  return OPEN_PRIVATE_KEY.test(earlier.join('\n'));
}

function isInSecretBlock(earlier: readonly string[], line: string): boolean {
  const indentOf = (text: string) => text.search(/\S/);
  const parent = earlier.findLast((text) => indentOf(text) >= 0 && indentOf(text) < indentOf(line));
  return isMaskedName(YAML_BLOCK.exec(parent ?? '')?.[1] ?? '');
}
