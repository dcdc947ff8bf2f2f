/** Names the fix for a key that stands straight under `conf`, where the name of its file belongs. */

import { msg, type Text } from '../../base/errors/message.ts';
import { matchesNamePattern, typeOfKey } from '../../plugin/keys/configuration-keys.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { MapEntry } from '../../plugin/values/source.ts';

const FILE_ENDING = /\.(xml|cfg|conf|cmd|env|ini|json|properties|sh|toml|txt|ya?ml)$/;

/** Undefined unless a plugin knows the key. */
export function knownKeyHint({ key }: MapEntry, registry: Registry): Text | undefined {
  const files = [...registry.configurationFiles];
  const [file] =
    files.find(([, { definition }]) => typeOfKey(definition, key)) ??
    files.find(([, { definition }]) =>
      definition.known?.().some((pattern) => matchesNamePattern(pattern, key)),
    ) ??
    [];
  if (file === undefined || FILE_ENDING.test(key)) return undefined;
  const example = `conf: { ${file}: { ${key}: … } }`;
  return msg`[key-under-file] this is a property, so put it under its file name: \`${example}\``;
}

/** Undefined if the entry looks like a file. */
export function unknownKeyHint({ key, value }: MapEntry, registry: Registry): Text | undefined {
  const isKey = value.kind === 'scalar' && !value.block && !FILE_ENDING.test(key);
  if (!isKey) return undefined;
  const example = `conf: { FILE: { ${key}: … } }`;
  const files = formatList([...registry.configurationFiles.keys()], 'or');
  return msg`[key-under-some-file] A property goes under its file name: \`${example}\`, with ${files}. For any other file, load its plugin or use its absolute path.`;
}
