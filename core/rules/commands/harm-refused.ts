/**
 * A step ran a command that would damage a host or the network, such as `iptables -A`, and the simulation refused it as
 * not modelled. The scenario then tests a cluster to which nothing has happened, even after `|| true`.
 *
 * There is no note if the step expects the refusal, or if the next program does the same in a modelled way, as in
 * `fallocate … || dd …`. Validation gives this as a warning too, for the commands that it can find in the text.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'disruption-refused': {
      command: string;
      /** The faults that have the same effect. */
      instead: string;
      isExpected: boolean;
      hasFallback: boolean;
    };
  }
}

export const harmRefused: Rule = {
  code: 'check/harm-refused',
  effect: 'doubts',
  message: '`{command}` is not modelled in this form, so the requested change does not happen',
  hint: 'Use {instead}.',
  judge: {
    'disruption-refused'({ command, instead, isExpected, hasFallback }) {
      if (isExpected || hasFallback) return undefined;
      return { facts: { command, instead } };
    },
  },
};

export function examples(): Example[] {
  const refusal = {
    kind: 'disruption-refused',
    command: 'iptables',
    instead: '`fault: partition`',
    isExpected: false,
    hasFallback: false,
  } as const;
  return [
    {
      shows: 'no rule was added to the firewall',
      observation: refusal,
      gives: { says: '`iptables` is not modelled in this form' },
    },
    {
      shows: 'the step is there to show the refusal',
      observation: { ...refusal, isExpected: true },
      gives: 'nothing',
    },
    {
      shows: 'the script has done it another way',
      observation: { ...refusal, hasFallback: true },
      gives: 'nothing',
    },
  ];
}
