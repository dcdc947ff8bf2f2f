/** Replaces what chance decided in a run by its result, so that removing a step leaves the others alone. */

import type { Reach } from '../../scenario/run/reach.ts';
import type { Move, Plain, Storm } from '../storm/storm.ts';

const BY_CHANCE = /^\s*(?:any|(?:majority|minority|\d+) of)\s+/;

export function frozen(storm: Storm, { choices }: Reach): Storm {
  const moves = storm.moves.map((move, at): Move => {
    const own = choices.filter(
      ({ step, selector }) => step === `${at + 1}` && BY_CHANCE.test(selector),
    );
    return own.length > 0 ? { ...move, step: withHosts(move.step, own) } : move;
  });
  return { ...storm, moves };
}

function withHosts(step: Plain, choices: Reach['choices']): Plain {
  const hostsOf = (text: string) => {
    // The user may have written an alias of the role.
    const { hosts } = choices.find(({ selector }) => selector === text) ?? choices[0]!;
    return hosts.length === 1 ? hosts[0] : hosts;
  };
  const named = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(named);
    return typeof value === 'string' && BY_CHANCE.test(value) ? hostsOf(value) : value;
  };
  const entries = Object.entries(step).flatMap(([key, value]) => {
    if (key === 'process' && typeof value === 'string' && BY_CHANCE.test(value))
      return Object.entries({ process: value.replace(BY_CHANCE, ''), host: hostsOf(value) });
    if (key === 'host' && BY_CHANCE.test(String(step.process))) return [];
    return [[key, ['run', 'note', 'name'].includes(key) ? value : named(value)]];
  });
  return Object.fromEntries(entries);
}
