/** Reads `secrets:` of a cluster: what the user wants masked, although no name or format marks it as a secret. */

import { resolve } from 'node:path';
import { msg } from '../../base/errors/message.ts';
import { MIN_SECRET_LENGTH } from '../../base/util/secret-names.ts';
import { report } from '../../plugin/values/problem.ts';
import type { MapNode, Span } from '../../plugin/values/source.ts';
import { declares, type ReadContext } from '../../plugin/values/type.ts';
import { t } from '../../plugin/values/types.ts';
import type { DeclaredSecret } from '../cluster-model.ts';
import type { Sources } from '../load/sources.ts';
import { entryOf } from './shape.ts';

const SOURCES = ['file', 'env'];

const secretType = declares<DeclaredSecret & { readonly at: Span }>({
  kind: 'text',
  schema: () => ({
    anyOf: [
      t.text().schema(),
      {
        type: 'object',
        properties: Object.fromEntries(SOURCES.map((key) => [key, t.text().schema()])),
        additionalProperties: false,
      },
    ],
  }),
  read(node, context) {
    const { at } = node;
    if (node.kind === 'scalar' && node.text.trim().length >= MIN_SECRET_LENGTH)
      return { secret: node.text, at };

    const [entry, another] = node.kind === 'map' ? node.entries : [];
    if (entry?.value.kind === 'scalar' && !another && SOURCES.includes(entry.key))
      return { [entry.key]: entry.value.text, at };

    const wanted = msg`[secret-forms] a text of at least ${MIN_SECRET_LENGTH} characters, \`{ file: PATH }\` or \`{ env: NAME }\``;
    const got = msg`[something-else] something else`;
    return report(context, 'language/wrong-shape', { what: '`secrets`', wanted, got }, at);
  },
});

export const secretsType = t.list(secretType());

/** A misspelt path would leave its secret unmasked, so the file must exist. */
export function readSecrets(
  root: MapNode,
  sources: Sources,
  context: ReadContext,
): DeclaredSecret[] {
  const node = entryOf(root, 'secrets')?.value;
  const items = (node && secretsType.read(node, context)) ?? [];

  return items.map(({ at, ...item }) => {
    if (item.file === undefined) return item;

    const file = resolve(sources.directoryOf(at.file), item.file);
    if (sources.files.kindOf(file) !== 'file')
      report(
        context,
        'input/unreadable',
        { path: item.file, why: msg`[no-such-file] no such file` },
        at,
      );
    return { file };
  });
}
