/**
 * A real process has exited although no step stopped it. The other members may hide that crash from every check.
 *
 * A check can expect the exit, as with `is: gone`, and the note then only informs. But an exit that came before the
 * step that is supposed to cause it was still a crash.
 */

import { msg } from '../../../core/base/errors/message.ts';
import { unique } from '../../../core/base/util/lists.ts';
import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** All such exits of one program so far. This is observed again whenever one is added or expected. */
    'member-exits': { role: string; exits: readonly MemberExit[] };
  }
}

export interface MemberExit {
  readonly host: string;
  readonly status: string;
  /** Whether a check has expected it. `later` means as the effect of a step that came only afterwards. */
  readonly expected: 'yes' | 'no' | 'later';
}

export const memberExited: Rule = {
  code: 'check/member-exited',
  effect: 'refutes',
  message: '{role} on {host} exited with status {status}, although no step had stopped it',
  hint: 'Read its output with `--keep-logs`. An exit that a check expects, as with `is: gone`, does not fail a strict run.',
  judge: {
    'member-exits'({ role, exits }) {
      const unexpected = exits.filter(({ expected }) => expected === 'no');
      if (unexpected.length > 0) return { facts: factsOf(role, unexpected), isUpdate: true };

      const early = exits.filter(({ expected }) => expected === 'later');
      if (early.length === 0) return { facts: factsOf(role, exits), isMinor: true, isUpdate: true };

      const { host, status } = factsOf(role, early);
      return {
        message: msg`[exited-before-cause] ${role} on ${host} had exited with status ${status} before the step that a check expects to stop it`,
        hint: msg`[name-cause-with-since] Read its output with \`--keep-logs\`. If an earlier step was meant to stop it, name that one in the \`since\` of the check.`,
        isUpdate: true,
      };
    },
  },
};

function factsOf(role: string, exits: readonly MemberExit[]) {
  const sorted = exits.toSorted((a, b) => a.host.localeCompare(b.host, 'en', { numeric: true }));
  const list = (field: 'host' | 'status') => unique(sorted.map((exit) => exit[field])).join(', ');
  return { role, host: list('host'), status: list('status') };
}

export function examples(): Example[] {
  const exit = (host: string, expected: MemberExit['expected']) => ({
    host,
    status: '1',
    expected,
  });
  const exits = (...all: MemberExit[]) =>
    ({ kind: 'member-exits', role: 'Etcd', exits: all }) as const;
  return [
    {
      shows: 'the note lists the crashes in the order of their hosts',
      observation: exits(exit('m10', 'no'), exit('m3', 'yes'), exit('m2', 'no')),
      gives: { says: 'Etcd on m2, m10 exited with status 1, although' },
    },
    {
      shows: 'a check that expects the exit makes the note minor',
      earlier: [exits(exit('m1', 'no'))],
      observation: exits(exit('m1', 'yes')),
      gives: { says: 'Etcd on m1', isMinor: true },
    },
    {
      shows: 'the exit came before its supposed cause',
      earlier: [exits(exit('m1', 'no'))],
      observation: exits(exit('m1', 'later'), exit('m2', 'yes')),
      gives: { says: 'Etcd on m1 had exited with status 1 before' },
    },
    {
      shows: 'a further crash joins the note',
      earlier: [exits(exit('m1', 'no'))],
      observation: exits(exit('m1', 'no'), exit('m2', 'no')),
      gives: { says: 'Etcd on m1, m2' },
    },
  ];
}
