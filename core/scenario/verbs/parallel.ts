/** `parallel`: steps that begin together. Names bound in a branch stay local until all branches have ended. */

import { msg } from '../../base/errors/message.ts';
import { reportWrongShape } from '../../plugin/values/problem.ts';
import type { Scope } from '../validate/scope.ts';
import { defineVerb } from './define-verb.ts';

export const parallel = defineVerb({
  about: 'Runs steps concurrently. Every `wait` among them starts before anything else runs',
  takes: 'steps',
  example: '{ parallel: [{ wait: 1s }, { host: m1, run: jps }] }',
  beside: {},
  instead: { host: msg`[say-host-each] write \`host:\` in each step` },
  read({ verb: { value }, readStep }, scope) {
    if (value.kind !== 'list') {
      return reportWrongShape(scope, value, '`parallel`', msg`[list-steps] a list of steps`);
    }
    const branches: Scope[] = value.items.map(() => scope.branch());
    const steps = value.items.flatMap((item, at) => readStep(item, branches[at]!) ?? []);
    scope.join(branches);
    return { steps };
  },
});
