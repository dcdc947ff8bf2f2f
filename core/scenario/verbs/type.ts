/** `type`: types a line or a key into a named terminal. */

import { msg } from '../../base/errors/message.ts';
import { t } from '../../plugin/values/types.ts';
import type { TerminalInput } from '../../simulator/host/control/control.ts';
import { entryOf } from '../validate/shape.ts';
import { defineVerb } from './define-verb.ts';
import { expectOutput, host, readTimeLimit, since, terminal, within } from './modifiers.ts';
import { readStepTerminal } from './place.ts';

export const type = defineVerb({
  about: 'Sends a line, `^C` or `^D` to the shell or the foreground program in a terminal',
  takes: t.text(),
  example: '{ terminal: alice, type: ls -w /lock, expect: "[]" }',
  handle: 'run',
  beside: {
    host,
    terminal,
    expect: expectOutput(
      'output',
      'The expected output. A plain string must match everything on the screen',
    ),
    within,
    since,
  },
  instead: {
    exit: msg`[write-expect-exit] write \`expect: { exit: … }\` for a program that exits`,
  },
  read(step, scope) {
    const { value, beside, verb, map, base } = step;
    const line = value?.replace(/\n$/, '');
    if (line?.includes('\n')) scope.report('language/one-line', {}, verb.value.at);

    if (!entryOf(map, 'terminal')) {
      const where = msg`[the-step] the step \`${base.title}\``;
      const parameters = { where, key: 'terminal', example: 'alice' };
      scope.report('language/missing-key', parameters, verb.keyAt);
    }

    const place = readStepTerminal(step, scope);
    if (line === undefined || !place) return undefined;

    const input: TerminalInput = line === '^C' || line === '^D' ? { key: line } : { line };
    const result = beside.expect ?? { exit: undefined, at: undefined };
    return { ...place, input, result, within: readTimeLimit(step) };
  },
});
