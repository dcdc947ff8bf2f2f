/**
 * A check or a command expects something to be absent, and its name is one typo away from a name that a command uses.
 * What never existed is absent whatever the cluster does, so `/stgaing` does not show that `/staging` stays deleted.
 *
 * Decided in core/scenario/validate/misspelt-absences.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'misspelt-absence': { name: string; meant: string };
  }
}

export const misspeltSubject: Rule = {
  code: 'check/misspelt-subject',
  effect: 'doubts',
  message: 'it expects `{name}` to be absent, but the other steps name only `{meant}`',
  hint: 'Correct the spelling. If it is meant never to exist, say so under `without`.',
  judge: {
    'misspelt-absence': ({ name, meant }) => ({ facts: { name, meant } }),
  },
};

export function examples(): Example[] {
  const afterDeletion = (step: string) => `
    timeline:
      - { host: m1, run: touch /staging /log-a /part1x && rm /staging }
      - ${step}
  `;
  const noted = (shows: string, step: string): Example => ({
    shows,
    scenario: afterDeletion(step),
    gives: { says: 'name only `/staging`' },
  });
  const accepted = (shows: string, step: string): Example => ({
    shows,
    scenario: afterDeletion(step),
    gives: 'nothing',
  });

  return [
    noted('a misspelt path', '{ expect: { file: /stgaing, host: m1, exists: false } }'),
    noted('under `not`', '{ expect: { not: { file: /stagng, host: m1 } } }'),
    noted('under `never`', '{ steps: [{ wait: 1s }], never: { file: /stoging, host: m1 } }'),
    noted('a command that must fail', '{ host: m1, run: test -e /staaging, exit: 1 }'),
    accepted('the right path', '{ expect: { file: /staging, host: m1, exists: false } }'),
    accepted('an unrelated path', '{ expect: { file: /core, host: m1, exists: false } }'),
    accepted('the next of a series', '{ host: m1, run: ls /log-b /part2x /stagings, exit: 2 }'),
    accepted('a command that must work', '{ host: m1, run: touch /stgaing }'),
  ];
}
