/**
 * An option stands where it has no effect, so the run did not test what its author wrote.
 *
 * The note only informs if the option may still be harmless: it repeats what applies anyway, the fault says so, or the
 * shell can use the step's `dir` itself.
 *
 * Decided in core/timeline/steps/fault.ts, core/runner/annotations/unused-ports.ts and
 * core/zookeeper/client/option-checks.ts.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** An operation of the ZooKeeper client's `multi` has an option beside `create`, and not under `options`. */
    'option-beside-operation': { option: string; equalsAppliedValue: boolean };
    /** A fault has declared that it ignores an option. */
    'ignored-fault-option': { option: string; why: Text; isHarmless: boolean };
  }
}

/** Anything in a line that can use the step's directory itself. */
const SHELL_SYNTAX = /[<>|;&$`*?\n]/;

export const misplacedOption: Rule = {
  code: 'check/misplaced-option',
  effect: 'doubts',
  message:
    '`{call}` of the ZooKeeper client ignored `{option}`, which must be nested under `options`',
  hint: "Move it under that operation's `options` key.",
  judge: {
    'option-beside-operation': ({ option, equalsAppliedValue }) => ({
      facts: { call: 'multi', option },
      isMinor: equalsAppliedValue,
    }),

    'ignored-fault-option': ({ option, why, isHarmless }) => ({
      message: msg`[fault-option-ignored] \`${option}\` has no effect, because ${why}`,
      hint: msg`[remove-option] Remove it, or use a separate step.`,
      isMinor: isHarmless,
    }),

    'command-gap'({ gap, commandLine }) {
      if (gap.kind !== 'directory') return undefined;

      const isOnlyUse =
        commandLine.split(/\s+/).includes(gap.program) &&
        !SHELL_SYNTAX.test(commandLine.replaceAll('2>&1', ''));
      return {
        message: msg`[gap-directory] ${gap.program} always starts in its own directory, so \`dir\` does not apply to it`,
        hint: msg`[gap-directory-hint] Change the directory in the program's \`command\` or \`script\`.`,
        isMinor: !isOnlyUse,
      };
    },
  },
};

export function examples(): Example[] {
  const mode = { kind: 'option-beside-operation', option: 'mode' } as const;
  const from = {
    kind: 'ignored-fault-option',
    option: 'from',
    why: '`between` selects the links',
  } as const;
  const command = {
    kind: 'command-gap',
    host: 'm1',
    roles: [],
    realPrograms: [],
    gap: { kind: 'directory', program: 'psql' },
  } as const;
  return [
    {
      shows: 'the znode does not get its mode',
      observation: { ...mode, equalsAppliedValue: false },
      gives: { says: '`multi` of the ZooKeeper client ignored `mode`' },
    },
    {
      shows: 'the mode applies anyway',
      observation: { ...mode, equalsAppliedValue: true },
      gives: { says: 'ignored `mode`', isMinor: true },
    },
    {
      shows: 'a partition ignores `from`',
      observation: { ...from, isHarmless: false },
      gives: { says: '`from` has no effect, because `between`' },
    },
    {
      shows: 'the fault calls it harmless',
      observation: { ...from, isHarmless: true },
      gives: { says: 'Remove it', isMinor: true },
    },
    {
      shows: 'only the program could have used `dir`',
      observation: { ...command, commandLine: 'psql  -l 2>&1' },
      gives: { says: 'psql always starts in its own directory' },
    },
    {
      shows: 'a redirection may use it',
      observation: { ...command, commandLine: 'psql -l > list' },
      gives: { says: 'Change the directory', isMinor: true },
    },
    {
      shows: 'so may a script that calls the program',
      observation: { ...command, commandLine: './report.sh' },
      gives: { says: 'psql', isMinor: true },
    },
    {
      shows: 'another kind of gap',
      observation: { ...command, commandLine: 'date', gap: { kind: 'clock' } },
      gives: 'nothing',
    },
  ];
}
