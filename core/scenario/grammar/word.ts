/** The definition of a YAML keyword, shared by the validator, the JSON Schema, the reference and editor tooltips. */

import type { JsonSchema } from '../../plugin/values/json-schema.ts';
import type { MapNode, SourceNode } from '../../plugin/values/source.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf } from '../validate/shape.ts';

/** Names of value types that are parsed elsewhere. `core/scenario/schema` has their JSON Schemas. */
export type ValueShape =
  | 'text'
  | 'texts'
  | 'text map'
  | 'date'
  | 'path'
  | 'targets'
  | 'exit'
  | 'matcher'
  | 'quantity'
  | 'checks'
  | 'steps'
  | 'each'
  | 'trigger'
  | 'fault'
  | 'cluster'
  | 'programs'
  | 'services'
  | 'hosts'
  | 'conf'
  | 'roles'
  | 'network'
  | 'disk'
  | 'systemd'
  | 'restartPolicies'
  | 'startup'
  | 'software'
  | 'limits'
  | 'stages'
  | 'stage'
  | 'params'
  | 'matrix'
  | 'workloads'
  | 'exceptions'
  | 'unwarned'
  | 'waivers'
  | 'unknowns'
  | 'standIns'
  | 'nemesis'
  | 'fails';

/** The type of a keyword's value: one of `t.*`, or one that needs the scope of the step. */
export interface ValueType<T> {
  /** The name of the type in docs. */
  readonly kind: string;
  /** Parses the value, or returns undefined after reporting a problem. `what` names the keyword in messages. */
  read(node: SourceNode, scope: Scope, what: string): T | undefined;
  schema(): JsonSchema;
}

export interface Keyword {
  /** One sentence without a full stop, as shown in an editor. */
  readonly about: string;
  readonly takes: ValueShape | ValueType<unknown>;
  /** A YAML example that includes the keyword. */
  readonly example: string;
  /** The default value, in YAML syntax. */
  readonly default?: string;
}

export type Keywords = Readonly<Record<string, Keyword>>;

export type ValueOf<T> = T extends ValueType<infer V> ? V | undefined : undefined;

export type KeywordValues<W> = {
  readonly [K in keyof W]: W[K] extends { readonly takes: infer T } ? ValueOf<T> : undefined;
};

/**
 * Parses the value of one keyword. Returns undefined if the key is absent or its value is invalid, and also if `takes`
 * is a `ValueShape`, which has no parser: the caller must then read the node itself.
 */
export function readKeyword<W extends Keywords, K extends keyof W & string>(
  words: W,
  key: K,
  map: MapNode,
  scope: Scope,
): KeywordValues<W>[K] {
  const takes = words[key]?.takes;
  const node = entryOf(map, key)?.value;
  if (!node || typeof takes !== 'object') return undefined as KeywordValues<W>[K];
  return takes.read(node, scope, `\`${key}\``) as KeywordValues<W>[K];
}

export function readKeywords<W extends Keywords>(
  words: W,
  map: MapNode,
  scope: Scope,
): KeywordValues<W> {
  const values = Object.keys(words).map((key) => [key, readKeyword(words, key, map, scope)]);
  return Object.fromEntries(values) as KeywordValues<W>;
}
