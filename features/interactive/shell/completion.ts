/** Tab completion: colon commands and their hosts, roles, states, faults and names. */

import { CALL_OUTCOMES } from '../../../core/trace/calls/filter.ts';
import { type ColonContext, isAvailable } from './colon-command.ts';
import { COLON_COMMANDS } from './colon-commands.ts';

const PROCESS_COMMANDS = ['kill', 'stop', 'pause'];
const HOST_COMMANDS = ['host', 'power-off', 'power-on', 'cut', 'why', 'trace'];

/** Returns the candidates for the last word of a line that starts with a colon. */
export function colonCandidates(line: string, context: ColonContext): readonly string[] {
  const isFirst = !/\s/.test(line);
  const candidates = isFirst ? firstWords(context) : argumentCandidates(line.slice(1), context);
  return candidates.map((word) => `${word} `);
}

function firstWords(context: ColonContext): string[] {
  const { hosts } = context;
  const commands = COLON_COMMANDS.filter((command) => isAvailable(command, context));
  return [...commands.map(({ name }) => `:${name}`), ...hosts.map((host) => `:${host}`)];
}

function argumentCandidates(line: string, context: ColonContext): string[] {
  const { hosts, place, words } = context;
  const [command = ''] = line.split(/\s/);
  const bound = place.names.flatMap(([name, kind]) => (kind === 'selector' ? [name] : []));
  const roles = Object.entries(words.roles).flatMap(([name, states]) => [name, ...states]);

  if (PROCESS_COMMANDS.includes(command)) return [...hosts, ...bound, ...roles];
  if (HOST_COMMANDS.includes(command)) return [...hosts, ...bound, ...roles, 'from', 'rest', 'for'];
  if (command === 'calls')
    return [...hosts, ...Object.keys(words.roles), 'failed', ...CALL_OUTCOMES];
  if (command === 'logs' || command === 'exec') return [...hosts];
  if (command === 'heal') return ['all', 'daemons', 'everything', ...place.lasting];
  if (command === 'wait') return [...place.lasting, ...words.events];
  if (command === 'fault') {
    const options = Object.values(words.faults).flatMap((fault) =>
      fault.options.map((option) => `${option}:`),
    );
    return [...Object.keys(words.faults), ...new Set(options), ...hosts, ...roles];
  }
  if (command === 'expect') {
    return [...words.expectations.map((name) => `${name}:`), ...hosts, ...roles];
  }
  return [];
}
