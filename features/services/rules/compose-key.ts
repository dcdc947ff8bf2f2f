/** A Compose file has a key that Quorate cannot honour, so the service may behave differently in Docker. */

import { msg } from '../../../core/base/errors/message.ts';
import type { Example, Rule } from '../../../core/rules/rule.ts';
import type { DoubtfulKey } from '../../../core/scenario/cluster-model.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'compose-key': Omit<DoubtfulKey, 'at'> & { isNeedMet: boolean };
  }
}

export const composeKey: Rule = {
  code: 'check/compose-key',
  effect: 'doubts',
  message: '`{key}` of `{service}` was not honoured',
  hint: 'If it does not matter for this test, add `{id}` to `settled` in the cluster file.',
  judge: {
    'compose-key'({ id, service, key, needs, isNeedMet, isRestriction }) {
      const mayCauseFailure = !isRestriction;
      if (needs === undefined) return { facts: { id, service, key }, mayCauseFailure };
      if (isNeedMet) return undefined;

      const lack =
        needs === 'limits'
          ? msg`[hard-limit-too-low] it exceeds a hard limit of this machine`
          : msg`[needs-several-users] it needs several users in the container`;
      return {
        message: msg`[compose-key-needs] \`${key}\` of \`${service}\` was not honoured, because ${lack}`,
        hint: msg`[settle-compose-key] If it does not matter for this test, add \`${id}\` to \`settled\` in the cluster file.`,
        mayCauseFailure,
      };
    },
  },
};

export function examples(): Example[] {
  const ignored = (key: string) =>
    ({
      kind: 'compose-key',
      id: `db.${key}`,
      service: 'db',
      key,
      isRestriction: true,
      isNeedMet: false,
    }) as const;
  return [
    {
      shows: 'a key that is never honoured',
      observation: ignored('mem_limit'),
      gives: { says: 'add `db.mem_limit` to `settled`' },
    },
    {
      shows: 'a key that this machine does not allow',
      observation: { ...ignored('ulimits'), needs: 'limits' },
      gives: { says: 'exceeds a hard limit' },
    },
    {
      shows: 'a key that this machine allows',
      observation: { ...ignored('ulimits'), needs: 'limits', isNeedMet: true },
      gives: 'nothing',
    },
  ];
}
