/** Pins random selectors to the hosts they chose in a run, so that removing a step does not affect other steps. */

import type { RunCoverage } from '../../../core/trace/coverage.ts';
import type { StormStep } from '../storm/step.ts';
import type { Storm, StormAction } from '../storm/storm.ts';

const RANDOM_SELECTOR = /^\s*(?:any|(?:majority|minority|\d+) of)\s+/;
const FREE_TEXT_KEYS = ['run', 'note', 'name'];

export function pinRandomSelectors(storm: Storm, { choices }: RunCoverage): Storm {
  const actions = storm.actions.map((action, at): StormAction => {
    const randomChoices = choices.filter(
      ({ step, selector }) => step === `${at + 1}` && RANDOM_SELECTOR.test(selector),
    );
    return randomChoices.length > 0
      ? { ...action, step: withHosts(action.step, randomChoices) }
      : action;
  });
  return { ...storm, actions };
}

function withHosts(step: StormStep, choices: RunCoverage['choices']): StormStep {
  const hostsOf = (text: string) => {
    // Fall back to the first recorded choice, since the selector's text differs if the user wrote a role alias.
    const { hosts } = choices.find(({ selector }) => selector === text) ?? choices[0]!;
    return hosts.length === 1 ? hosts[0] : hosts;
  };

  const pinHosts = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(pinHosts);
    return typeof value === 'string' && RANDOM_SELECTOR.test(value) ? hostsOf(value) : value;
  };

  const entries = Object.entries(step).flatMap(([key, value]) => {
    if (key === 'process' && typeof value === 'string' && RANDOM_SELECTOR.test(value))
      return Object.entries({ process: value.replace(RANDOM_SELECTOR, ''), host: hostsOf(value) });
    if (key === 'host' && RANDOM_SELECTOR.test(String(step.process))) return [];
    return [[key, FREE_TEXT_KEYS.includes(key) ? value : pinHosts(value)]];
  });
  return Object.fromEntries(entries);
}
