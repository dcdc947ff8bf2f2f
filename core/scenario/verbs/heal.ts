/** `heal`: ends faults, and starts the daemons that are down. */

import { msg } from '../../base/errors/message.ts';
import { schemaRef } from '../../plugin/values/json-schema.ts';
import { reportInvalidChoice } from '../../plugin/values/names.ts';
import type { SourceNode } from '../../plugin/values/source.ts';
import { readHandle, t } from '../../plugin/values/types.ts';
import type { ValueType } from '../grammar/word.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf, scalarsAt } from '../validate/shape.ts';
import { defineVerb } from './define-verb.ts';

const KEYWORDS = ['all', 'daemons', 'everything'] as const;

/** The argument of `heal`. `word` is set if the argument is a keyword such as `all`, not the `as` name of a fault. */
export interface HealTarget {
  readonly handle: string;
  readonly word?: (typeof KEYWORDS)[number];
  readonly roles?: readonly string[];
}

const healTarget: ValueType<HealTarget> = {
  kind: 'healed',
  read(node, scope) {
    const word = KEYWORDS.find((candidate) => node.kind === 'scalar' && node.text === candidate);
    // A fault whose handle equals a keyword takes precedence over the keyword.
    if (word && scope.boundKind(word) !== 'fault') return { handle: word, word };
    const handle = readFaultHandle(node, scope);
    return handle === undefined ? undefined : { handle };
  },
  schema: () => ({ ...schemaRef('handle'), examples: KEYWORDS }),
};

export const heal = defineVerb({
  about:
    'Ends the fault with this handle. `all` ends every active fault, `daemons` starts any daemons that are down, and `everything` does both',
  takes: healTarget,
  example: '{ heal: cut }',
  beside: {
    roles: {
      about: 'With `daemons`, starts only the daemons that have these roles',
      takes: t.list(t.text()),
      example: 'roles: QuorumPeerMain',
    },
  },
  read({ value, beside: { roles }, map }, scope): HealTarget | undefined {
    const entry = entryOf(map, 'roles');
    if (!value || !entry || !roles) return value;
    if (value.word !== 'daemons') {
      const verb = `\`heal: ${value.handle}\``;
      const parameters = { key: 'roles', verb, owners: '`heal: daemons`' };
      return scope.report('language/misplaced', parameters, entry.keyAt);
    }
    const clusterRoles = [...new Set(scope.cluster.hosts.flatMap((host) => host.roles))];
    for (const name of scalarsAt(map, 'roles', scope)) {
      if (!clusterRoles.includes(name.text)) reportInvalidChoice(scope, name, clusterRoles);
    }
    return { ...value, roles };
  },
});

export function readFaultHandle(node: SourceNode, scope: Scope): string | undefined {
  const handle = readHandle(node, scope);
  if (handle === undefined) return undefined;
  const kind = scope.boundKind(handle);
  if (kind === 'fault') return handle;
  const workloadOrStep = kind === 'workload' ? msg`[workload] a workload` : msg`[step] a step`;
  const got = kind === 'run' ? msg`[command] a command` : workloadOrStep;
  return scope.report('language/wrong-handle', { name: handle, got }, node.at);
}
