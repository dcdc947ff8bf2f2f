/** `run`: types commands into the terminal of a host. */

import { msg } from '../../base/errors/message.ts';
import { schemaRef } from '../../plugin/values/json-schema.ts';
import { findMissingDollars, observeMissingDollar } from '../../plugin/values/placeholders.ts';
import type { SourceNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { plainText } from '../grammar/value-types.ts';
import type { ValueType } from '../grammar/word.ts';
import type { ExitMatcher } from '../step-parts.ts';
import { readExit } from '../validate/result.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf } from '../validate/shape.ts';
import { defineVerb } from './define-verb.ts';
import { atOnce, expectOutput, host, readTimeLimit, since, terminal, within } from './modifiers.ts';
import { readStepHost } from './place.ts';

const QUOTED_STRING = /'[^']*'|"[^"]*"/g;
const QUOTE_HERE_DOCUMENT_OR_COMMENT = /['"]|<<|(^|\s)#.*$/;
const COMMAND_SEPARATOR = /[;&|(\n]/;

const exit: ValueType<ExitMatcher> = {
  kind: 'exit',
  read: readExit,
  schema: () => schemaRef('exit'),
};

const rootUser: ValueType<string> = {
  ...plainText,
  read(node, scope, what) {
    const user = plainText.read(node, scope, what);
    if (user === undefined || user === 'root') return user;
    return scope.report('language/bad-user', { user }, node.at);
  },
};

export const run = defineVerb({
  about: 'Runs shell commands on a host, and stops at the first one that fails',
  takes: t.text(),
  example: '{ host: m1, run: zkServer.sh status }',
  handle: 'run',
  beside: {
    host,
    'at once': atOnce,
    terminal,
    exit: {
      about: 'The expected exit status: a number, a list, `any` or `nonzero`',
      takes: exit,
      example: 'exit: 255',
      default: '0',
    },
    expect: expectOutput('stdout', 'The expected output. A plain string must match all of stdout'),
    within,
    every: {
      about: 'How often to retry the command when `within` is set',
      takes: t.duration({ positive: true }),
      example: 'every: 500ms',
      default: '1s',
      needs: 'within',
    },
    since,
    stdin: {
      about: "The command's standard input",
      takes: t.text(),
      example: 'stdin: "ls /"',
    },
    env: {
      about: 'Environment variables for this command only',
      takes: t.map(t.text()),
      example: 'env: { LANG: C }',
    },
    dir: {
      about: 'The working directory for this command only',
      takes: t.path(),
      example: 'dir: /tmp',
    },
    user: {
      about: 'The user to run the shell as. Only `root` is modelled',
      takes: rootUser,
      example: 'user: root',
    },
  },
  read(step, scope) {
    const { value: text, beside, map } = step;
    const place = readStepHost(step, scope);
    const result = beside.expect ?? { exit: undefined, at: undefined };
    if (beside.exit !== undefined && result.exit !== undefined) {
      const keys = msg`[exit-beside-step] \`exit\` both on the step and in \`expect\``;
      scope.report('language/both', { keys }, entryOf(map, 'exit')!.keyAt);
    }
    if (text === undefined || !place) return undefined;

    if (acceptsFailure(beside.exit ?? result.exit)) noteBracesAsWords(step.verb.value, scope);
    return {
      host: place,
      atOnce: beside['at once'] ?? false,
      terminal: beside.terminal,
      text,
      result: { ...result, exit: beside.exit ?? result.exit },
      within: readTimeLimit(step),
      stdin: beside.stdin,
      env: beside.env ?? {},
      dir: beside.dir,
    };
  },
});

function acceptsFailure(exit: ExitMatcher = [0]): boolean {
  return typeof exit === 'string' || exit.some((code) => code !== 0);
}

/**
 * Warns about `{{ name }}` without `$` in a command that is allowed to fail. The stray braces probably make it fail, so
 * the step would pass for the wrong reason. Braces in quoted text may be another tool's template.
 */
function noteBracesAsWords(command: SourceNode, scope: Scope): void {
  if (command.kind !== 'scalar') return;
  for (const braces of findMissingDollars(command.text, scope)) {
    const before = command.text.slice(0, braces.start).replace(QUOTED_STRING, '');
    if (!mayBeText(before))
      observeMissingDollar(command, braces, scope, { isWordOfFailingCommand: true });
  }
}

const TEXT_COMMANDS = ['grep', 'egrep', 'fgrep', 'sed', 'awk', 'tr', 'echo', 'printf'];
const STRING_OPERATORS = ['=', '==', '!='];

/**
 * Whether what follows is quoted, in a here-document or comment, compared, or an argument of a text command.
 *
 * `before` is the command up to the braces, with complete quoted strings removed, so any quote left in it is still
 * open. Braces inside an absolute path, as in `grep x /logs/{{ name }}`, do not count as a text argument.
 */
function mayBeText(before: string): boolean {
  if (QUOTE_HERE_DOCUMENT_OR_COMMENT.test(before)) return true;
  const words = before.split(COMMAND_SEPARATOR).at(-1)!.split(/\s+/);
  const isPath = words.at(-1)!.startsWith('/');
  return !isPath && words.some((word) => [...TEXT_COMMANDS, ...STRING_OPERATORS].includes(word));
}
