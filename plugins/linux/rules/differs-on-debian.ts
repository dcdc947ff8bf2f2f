/**
 * Hosts are Debian 12, except that they have jq 1.8 in place of 1.6, and always start sshd. Where Debian 12 would give
 * another result, the run does not show what a real host does.
 *
 * Decided in plugins/linux/commands/jq.ts and plugins/linux/commands/systemctl.ts.
 */

import { msg } from '../../../core/plugin/internal.ts';
import type { Example, Rule } from '../../../core/rules/rule.ts';

export type DebianDifference =
  { readonly of: 'jq-feature'; readonly name: string } | { readonly of: 'sshd-disabled' };

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'differs-on-debian': { difference: DebianDifference };
  }
}

export const differsOnDebian: Rule = {
  code: 'check/differs-on-debian',
  effect: 'doubts',
  message: 'jq 1.6, which Debian 12 has, rejects `{name}`',
  hint: 'Do without it, unless your hosts have a newer jq.',
  judge: {
    'differs-on-debian'({ difference }) {
      if (difference.of === 'sshd-disabled')
        return {
          message: msg`[sshd-disabled] disabling sshd has no effect here, but a real host would boot without it`,
          hint: msg`[sshd-disabled-hint] Do not rely on ssh to this host after a reboot.`,
        };

      return { facts: { name: difference.name } };
    },
  },
};

export function examples(): Example[] {
  const step = (run: string) => `
    timeline: [{ host: m1, run: ${JSON.stringify(run)}, exit: any }]
  `;
  return [
    {
      shows: 'a filter has a newer function',
      scenario: step('echo -1 | jq abs'),
      gives: { says: 'rejects `abs`' },
    },
    {
      shows: 'a script disables sshd',
      scenario: step('systemctl disable ssh'),
      gives: { says: 'would boot without it' },
    },
    { shows: 'it enables sshd', scenario: step('systemctl enable ssh'), gives: 'nothing' },
  ];
}
