/** `write`: changes a file on a host, as a user would in an editor. */

import { msg } from '../../base/errors/message.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { checkPlaceholders } from '../../plugin/values/placeholders.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { ScalarNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { missingDollar } from '../../rules/files/missing-dollar.ts';
import type { ValueType } from '../grammar/word.ts';
import type { Scope } from '../validate/scope.ts';
import { readScalars } from '../validate/shape.ts';
import { defineVerb } from './define-verb.ts';
import { atOnce, host } from './modifiers.ts';
import { readStepHost } from './place.ts';

/**
 * Text in which `{{ name }}` without `$` gets no note: the file may be another tool's template, whose variables have
 * the same names as the scenario's.
 */
const fileText: ValueType<string> = {
  ...t.text(),
  read: (node, scope) => scope.withoutNotes(missingDollar.code, () => t.text().read(node, scope)),
};

export const write = defineVerb({
  about: 'Writes a file as an editor would. Specify a path or the name of a configuration file',
  takes: 'targets',
  example: '{ write: /etc/motd, host: m1, content: hello }',
  beside: {
    host,
    'at once': atOnce,
    content: { about: 'The full content of the file', takes: fileText, example: 'content: hello' },
    append: {
      about: 'Text to append to the file',
      takes: fileText,
      example: 'append: hello',
    },
    from: {
      about:
        "Set to `conf` to write the content that the cluster's configuration defines for this file",
      takes: t.oneOf('conf'),
      example: 'from: conf',
    },
  },
  choice: {
    of: ['content', 'append', 'from'],
    needed: msg`[write-content-text] write \`content:\` with the text, or \`from: conf\``,
  },
  read(step, scope) {
    const { content, append, from } = step.beside;
    const place = readStepHost(step, scope);
    const fromConf = from !== undefined;
    const targets = readScalars(step.verb.value, '`write`', scope)
      .filter((node) => checkPlaceholders(node, scope) && checkTarget(node, fromConf, scope))
      .map(({ text }) => text);
    if (!place || targets.length === 0) return undefined;
    const source = { content, append, from };
    return { host: place, atOnce: step.beside['at once'] ?? false, targets, source };
  },
});

/** Whether the target is an absolute path or a configuration file. With `from: conf`, the cluster must have it. */
function checkTarget({ text, at }: ScalarNode, fromConf: boolean, scope: Scope): boolean {
  const files = new Set(scope.cluster.hosts.flatMap((plan) => Object.keys(plan.conf)));
  const isPath = text.startsWith('/');
  const name = isPath ? text.slice(text.lastIndexOf('/') + 1) : text;
  const declared = scope.registry.configurationFiles.has(name);

  if (text.includes('${{') || files.has(name) || files.has(text)) return true;
  if (!fromConf && (isPath || declared)) return true;
  if (!fromConf && !didYouMean(text, files)) {
    scope.report(
      'language/bad-path',
      { text },
      at,
      msg`[path-begins] a path must start with \`/\``,
    );
    return false;
  }

  const availableHint = msg`[cluster-files] available files: ${formatList([...files])}`;
  const hint = declared ? undefined : (didYouMean(name, files) ?? availableHint);
  scope.report('cluster/no-conf', { name }, at, hint);
  return false;
}
