/** All colon commands, in the order of `:help`, and their parser. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { findHostByName, nearest } from '../../../core/plugin/values/names.ts';
import { parseBuiltin } from './builtins.ts';
import { CALLS_COMMAND } from './colon-calls.ts';
import {
  type ColonCommand,
  type ColonContext,
  commandUnavailableError,
  isAvailable,
  resolveHost,
  type ShellAction,
  throwUsage,
  unknownWordError,
} from './colon-command.ts';
import { FAULT_COMMANDS } from './colon-faults.ts';
import { MEMBER_COMMANDS } from './colon-members.ts';
import { findTerminalState, lineToStep, type ShellLocation } from './location.ts';
import { parsePlainYaml, readPlainMap, takeModifiers } from './plain-step.ts';
import type { ShellInput, ShellIO } from './shell-io.ts';

const DEFAULT_EVENTS = 10;
const LEADING_EVENT_KIND = /^[\w-]+\/[\w-]+(,|$)/;

function save(name: 'save' | 'save!', about: Text): ColonCommand {
  return {
    name,
    usage: `:${name} lab.yaml`,
    about,
    needs: msg`[needs-name-file] needs the name of a file`,
    read: (path) => ({ kind: 'save', path, overwrite: name === 'save!' }),
  };
}

/** Defines a command without arguments. */
function commandWithoutArguments(
  name:
    | 'undo'
    | 'help'
    | 'hint'
    | 'task'
    | 'check'
    | 'quit'
    | 'time'
    | 'steps'
    | 'roles'
    | 'next'
    | 'continue',
  about: Text,
  { inFile = false } = {},
): ColonCommand {
  return {
    name,
    usage: `:${name}`,
    about,
    inFile,
    read(argument) {
      if (argument !== '')
        throwUsage(this, msg`[takes-no-arguments] takes no arguments, but got \`${argument}\``);
      const isRequest = name === 'roles' || name === 'next' || name === 'continue';
      return isRequest ? { kind: 'request', request: { kind: name } } : { kind: name };
    },
  };
}

export const COLON_COMMANDS: readonly ColonCommand[] = [
  {
    name: 'host',
    usage: ':host m2',
    about: msg`[change-another-host] Change to another host; \`:m2\` is short for \`:host m2\``,
    needs: msg`[needs-host] needs a host`,
    read: (name, context) => ({ kind: 'host', host: resolveHost(name, context) }),
  },
  {
    name: 'terminal',
    usage: ':terminal alice',
    about: msg`[open-another-terminal] Open another terminal, or return to it`,
    needs: msg`[needs-name] needs a name`,
    read(name, { place }) {
      const isOpen = place.terminals.some((state) => state.name === name);
      if (isOpen || /^[A-Za-z][\w-]*$/.test(name)) return { kind: 'terminal', name };
      throw new QuorateError('language/bad-name', { name });
    },
  },
  {
    name: 'wait',
    usage: ':wait 5s',
    about: msg`[wait-time-end] Wait for a time, the end of a step or fault (\`:wait cut\`), or an event (\`:wait zookeeper/elected\`)`,
    needs: msg`[needs-wait-target] needs a duration, a name or an event`,
    read(argument) {
      const { rest: what, modifiers } = takeModifiers(argument, ['within', 'since']);
      const isEventMap = /^\{|^event:/.test(what);
      const isEvent = isEventMap || LEADING_EVENT_KIND.test(what);
      if (!isEvent) return { kind: 'step', step: { wait: what, ...modifiers } };
      const event = readPlainMap(isEventMap ? what : `event: ${what}`);
      return { kind: 'step', step: { wait: event, ...modifiers } };
    },
  },
  ...FAULT_COMMANDS,
  {
    name: 'expect',
    usage: ':expect { znode: /a, is: x }',
    about: msg`[check-scenario-optionally] A check as in a scenario, optionally followed by \`within 5s\` or \`for 10s\``,
    needs: msg`[needs-check] needs a check`,
    read(argument) {
      const { rest: check, modifiers } = takeModifiers(argument, ['within', 'for', 'since']);
      if (check.startsWith('['))
        return { kind: 'step', step: { expect: parsePlainYaml(check), ...modifiers } };
      const { within, for: throughout, ...fields } = readPlainMap(check);
      const limits = { ...(within && { within }), ...(throughout && { for: throughout }) };
      return { kind: 'step', step: { expect: fields, ...limits, ...modifiers } };
    },
  },
  {
    name: 'let',
    usage: ':let old: leader QuorumPeerMain',
    about: msg`[define-name-hosts] Define a name for hosts or for a string`,
    needs: msg`[needs-name-value] needs a name and a value`,
    read: (argument) => ({ kind: 'step', step: { let: readPlainMap(argument) } }),
  },
  {
    name: 'step',
    usage: ':step { write: /etc/motd, … }',
    about: msg`[any-step-written] Any step, written as in a scenario`,
    needs: msg`[needs-step] needs a step`,
    read: (argument) => ({ kind: 'step', step: readPlainMap(argument) }),
  },
  commandWithoutArguments(
    'roles',
    msg`[help-roles] Show the daemons of each host and their states`,
  ),
  {
    name: 'why',
    usage: ':why [m2]',
    about: msg`[show-causes-last] Show the causes of the last change`,
    read: (argument, context) => ({
      kind: 'request',
      request:
        argument === '' ? { kind: 'why' } : { kind: 'why', host: resolveHost(argument, context) },
    }),
  },
  {
    name: 'trace',
    usage: ':trace [m2] [20]',
    about: msg`[show-last-events] Show the last events of all hosts or of one host`,
    read(argument, context) {
      const words = argument === '' ? [] : argument.split(/\s+/);
      const digits = words.find((word) => /^\d+$/.test(word));
      const [name, more] = words.filter((word) => word !== digits);
      if (more !== undefined) throwUsage(this, msg`[takes-host-number] takes a host and a number`);
      const filter = name === undefined ? {} : { host: resolveHost(name, context) };
      const count = Number(digits ?? DEFAULT_EVENTS);
      return { kind: 'request', request: { kind: 'trace', count, ...filter } };
    },
  },
  CALLS_COMMAND,
  ...MEMBER_COMMANDS,
  commandWithoutArguments('time', msg`[help-time] Show the virtual time`),
  commandWithoutArguments('steps', msg`[help-steps] Show the current position in the file`, {
    inFile: true,
  }),
  commandWithoutArguments('next', msg`[help-next] Run the next step of the file, and stop again`, {
    inFile: true,
  }),
  commandWithoutArguments('continue', msg`[help-continue] Run the rest of the file`, {
    inFile: true,
  }),
  commandWithoutArguments('undo', msg`[help-undo] Undo the last step`),
  commandWithoutArguments(
    'task',
    msg`[exercise-symptom-task] In an exercise: show the symptom, the task and the open goals`,
  ),
  commandWithoutArguments(
    'check',
    msg`[exercise-goals-reached] In an exercise: show which goals are met`,
  ),
  commandWithoutArguments(
    'hint',
    msg`[explain-last-known] Explain the last known trouble; in an exercise, show the next hint`,
  ),
  save('save', msg`[help-save] Save the steps as a scenario; in an exercise, as an answer`),
  save('save!', msg`[help-save-overwrite] Like :save, but overwrite an existing file`),
  commandWithoutArguments('help', msg`[shell-list] Show this list`),
  commandWithoutArguments('quit', msg`[end-session-ctrl] End the session, as Ctrl-D does`),
];

/** Parses one input. Returns undefined if there is nothing to do. @throws QuorateError, InputError */
export function parseInput(
  typed: ShellInput,
  seat: ShellLocation,
  context: ColonContext,
  { isTerminal }: ShellIO,
): ShellAction | undefined {
  const { place } = context;
  const program = findTerminalState(seat, place)?.program;
  if ('key' in typed && (program === undefined || !isTerminal)) {
    return typed.key === '^D' ? { kind: 'exit' } : undefined;
  }

  const line = 'key' in typed ? typed.key : typed.line.trimEnd();
  // Accept the full-width colon that Chinese input methods produce.
  const trimmed = line.trim().replace(/^：/, ':');
  if (trimmed === '') return undefined;
  if (trimmed.startsWith(':')) return parseColonCommand(trimmed, context);

  const builtin = program === undefined ? parseBuiltin(trimmed, context) : undefined;
  return builtin ?? { kind: 'step', step: lineToStep(line, seat, place) };
}

/**
 * Parses a line that starts with a colon. An exact host name, as in `:m2`, wins over a command of that name. Other
 * spellings of a host name are tried only after the commands.
 * @throws QuorateError, InputError
 */
export function parseColonCommand(line: string, context: ColonContext): ShellAction {
  const [, word = '', argument = ''] = /^:\s*(\S*)\s*(.*)$/s.exec(line.trim()) ?? [];
  if (context.hosts.includes(word) && argument === '') return { kind: 'host', host: word };

  const available = COLON_COMMANDS.filter((command) => isAvailable(command, context));
  const command = available.find(({ name }) => name === word);
  if (command?.needs && argument === '') throwUsage(command, command.needs);
  if (command) return command.read(argument.trim(), context);

  const host = findHostByName(word, context.hosts);
  if (host !== undefined && argument === '') return { kind: 'host', host };
  if (MEMBER_COMMANDS.some(({ name }) => name === word))
    throw commandUnavailableError(word, msg`[no-real-members] the cluster has no real members`);
  if (COLON_COMMANDS.some(({ name }) => name === word)) {
    if (context.isExercise) throw new QuorateError('exercise/not-allowed', { word: `:${word}` });
    throw commandUnavailableError(word, msg`[no-file-running] no scenario file is running`);
  }

  const suggestion = nearest(word, [...available.map(({ name }) => name), ...context.hosts]);
  const hint = suggestion && msg`[shell-did-you-mean] did you mean \`:${suggestion}\`?`;
  throw unknownWordError('shell/unknown-command', { word }, hint);
}
