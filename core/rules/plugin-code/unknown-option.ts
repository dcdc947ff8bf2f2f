/**
 * A plugin has passed the ZooKeeper client an option that it does not know, and ignores. Without type checks, a
 * misspelt `mode` would silently make a persistent znode.
 *
 * The field may also be a spare one of the caller's own record. So the note only informs, unless the field resembles an
 * option, or plainly asks for something.
 *
 * Decided in core/zookeeper/client/option-checks.ts.
 */

import { formatSuggestion } from '../../plugin/values/names.ts';
import type { Example, Rule } from '../rule.ts';
import { meantName } from './spelling.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'unknown-client-option': {
      call: string;
      option: string;
      known: readonly string[];
      /** The options that are unset, and that its value would fit. */
      candidates: readonly string[];
      /** It certainly asks for something, as `ephemeral: true` does. */
      isRequest: boolean;
    };
  }
}

export const unknownOption: Rule = {
  code: 'check/unknown-option',
  effect: 'doubts',
  message: '`{call}` of the ZooKeeper client has no option `{option}`, and ignored it',
  hint: 'Remove it, or use one of these: {known}.',
  judge: {
    'unknown-client-option'({ call, option, known, candidates, isRequest }) {
      const meant = meantName({ given: option, known: candidates });
      return {
        facts: { call, option, known: known.map((name) => `\`${name}\``).join(', ') },
        hint: formatSuggestion(meant),
        isMinor: !isRequest && meant === undefined,
      };
    },
  },
};

export function examples(): Example[] {
  const known = ['mode', 'ttlMs'];
  const create = {
    kind: 'unknown-client-option',
    call: 'create',
    known,
    candidates: known,
    isRequest: false,
  } as const;
  return [
    {
      shows: 'a misspelt option',
      observation: { ...create, option: 'mdoe' },
      gives: { says: 'did you mean `mode`' },
    },
    {
      shows: 'an option without its unit',
      observation: { ...create, option: 'ttl' },
      gives: { says: 'did you mean `ttlMs`' },
    },
    {
      shows: 'an option with a word too many',
      observation: { ...create, option: 'createMode' },
      gives: { says: 'did you mean `mode`' },
    },
    {
      shows: 'a word too many, and no unit',
      observation: { ...create, option: 'nodeTtl' },
      gives: { says: 'did you mean `ttlMs`' },
    },
    {
      shows: 'a flag of another client',
      observation: { ...create, option: 'ephemeral', isRequest: true },
      gives: { says: 'use one of these: `mode`, `ttlMs`' },
    },
    {
      shows: 'a spare field only informs',
      observation: { ...create, option: 'owner' },
      gives: { says: 'has no option `owner`', isMinor: true },
    },
  ];
}
