/** Checks the step of a fault at a remote call, whose options say when it fires. */

import { msg } from '../../base/errors/message.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import type { MapNode, ScalarNode } from '../../plugin/values/source.ts';
import type { FaultTrigger } from '../step-parts.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf } from '../validate/shape.ts';

const PLUGIN_RPC = 'rpc/';

export function readCallTrigger(
  name: ScalarNode,
  map: MapNode,
  options: Readonly<Record<string, unknown>> | undefined,
  scope: Scope,
): FaultTrigger | undefined {
  const owner = msg`[fault] the fault \`${name.text}\``;
  const callTrigger = entryOf(map, 'before') ?? entryOf(map, 'after');
  if (callTrigger)
    scope.report(
      'language/misplaced',
      { key: callTrigger.key, verb: owner, owners: '' },
      callTrigger.keyAt,
    );
  if (!entryOf(map, 'process') && !entryOf(map, 'host'))
    scope.report('language/missing-option', { owner, option: 'process' }, name.at);

  const method = entryOf(map, 'method')?.value;
  if (method?.kind === 'scalar') checkMethod(method, scope);
  if (!options) return undefined;

  const caller = options.in && `in ${options.in}`;
  const call = [options.method, options.path, caller]
    .filter((part) => part !== undefined)
    .join(' ');
  return { when: 'before', subject: { call }, nth: Number(options.nth ?? 1), isAtCall: true };
}

function checkMethod({ text, at }: ScalarNode, scope: Scope): void {
  if (isKnownMethod(text, scope.registry) || text.includes('${{')) return;
  const hint = didYouMean(text, declaredMethods(scope.registry));
  scope.report('language/unknown-method', { name: text }, at, hint);
}

export function isKnownMethod(method: string, registry: Registry): boolean {
  const methods = declaredMethods(registry);
  // A plugin's RPC protocol is only a TypeScript type. Accept any RPC method unless a plugin lists them in `calls`.
  const isUnlisted = !methods.some((name) => name.startsWith(PLUGIN_RPC));
  return methods.includes(method) || (isUnlisted && method.startsWith(PLUGIN_RPC));
}

/** Each method, with and without its protocol. */
function declaredMethods(registry: Registry): string[] {
  const names = new Set<string>();
  for (const { calls = {} } of registry.plugins) {
    for (const [protocol, methods] of Object.entries(calls)) {
      for (const method of methods) names.add(method).add(`${protocol}/${method}`);
    }
  }
  return [...names];
}
