/**
 * A check of several hosts holds only if it does on all at once. Under `never` or `not`, that is rarely what is meant:
 * the file exists on one host, and the step passes. The check observes this as a doubt, which counts only if "any host"
 * would have changed the verdict.
 *
 * Likewise, a value of a step on several hosts, such as `${{ terms.stdout }}`, is that of the host that finished last.
 * If all hosts agree, it may be just what the author meant, and the note only informs.
 *
 * Decided in core/timeline/steps/host-results.ts and plugins/basics/checks/hosts.ts.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import { unique } from '../../base/util/lists.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'true-on-some-hosts': { hosts: readonly string[]; selector: Text };
    /** A placeholder has read the `field` of the step called `name`, or else the capture `name`. `values` has one item per host. */
    'value-of-one-host': {
      name: string;
      field: string | undefined;
      host: string;
      values: readonly string[];
    };
  }
}

export const someHosts: Rule = {
  code: 'check/some-hosts',
  effect: 'doubts',
  message: 'the check requires all of its hosts at once, but was true only on {hosts}',
  hint: 'Write `any-host: {selector}` if one host is enough.',
  judge: {
    'true-on-some-hosts': ({ hosts, selector }) => ({
      facts: { hosts: hosts.join(', '), selector },
    }),

    'value-of-one-host'({ name, field, host, values }) {
      const placeholder = `\${{ ${field === undefined ? name : `${name}.${field}`} }}`;
      return {
        message: msg`[value-of-one-host] \`${placeholder}\` has the result of only one of this step's ${values.length} hosts`,
        hint:
          field === undefined
            ? msg`[capture-on-one-host] Capture it in a step on one host, or loop over the hosts with \`each\`.`
            : suggestFields(name, host, field),
        isMinor: unique(values).length === 1,
      };
    },
  },
};

function suggestFields(handle: string, host: string, field: string): Text {
  const [all, one] = ['all', host].map((where) => `\${{ ${handle}.${where}.${field} }}`);
  return msg`[write-all-or-one-host] Write \`${all}\` for all hosts, or \`${one}\` for one.`;
}

export function examples(): Example[] {
  const value = {
    kind: 'value-of-one-host',
    name: 'terms',
    host: 'm2',
    values: ['1', '2'],
  } as const;
  return [
    {
      shows: 'the check is true on two of three hosts',
      observation: { kind: 'true-on-some-hosts', hosts: ['m1', 'm2'], selector: 'all' },
      gives: { says: 'true only on m1, m2' },
    },
    {
      shows: "the hosts' outputs differ",
      observation: { ...value, field: 'stdout' },
      gives: {
        says: "`${{ terms.stdout }}` has the result of only one of this step's 2 hosts",
      },
    },
    {
      shows: 'the hint spells out both readings',
      observation: { ...value, field: 'stdout' },
      gives: {
        says: '`${{ terms.all.stdout }}` for all hosts, or `${{ terms.m2.stdout }}`',
      },
    },
    {
      shows: 'a capture has no field',
      observation: { ...value, field: undefined },
      gives: { says: '`${{ terms }}` has' },
    },
    {
      shows: 'if all hosts agree, it only informs',
      observation: { ...value, field: undefined, values: ['1', '1'] },
      gives: { says: 'Capture it in a step on one host', isMinor: true },
    },
  ];
}
