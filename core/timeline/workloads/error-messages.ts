/** Shortens and groups the error messages of failed operations, for failure reports. */

import type { ClusterPlan } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { hostOfLane } from '../../simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';

const PROPERTY_LIKE_WORD = /[a-z][\w-]*(?:\.[\w-]+){2,}/g;

/** The maximum length at which a message's second sentence is kept, as for `Name node is in safe mode.` */
const MAX_REASON_LENGTH = 30;

/**
 * Keeps the first sentence, and the second if it is short. Java's messages often continue with lists
 * of nodes and links to a wiki.
 */
export function shortenMessage(message: string): string {
  const [line = ''] = message.trim().split('\n');
  const [first = '', second] = line.split(/[.;] /);
  return second && second.length <= MAX_REASON_LENGTH ? `${first}. ${second}` : first;
}

/** A grouping key that is equal for messages that differ only in numbers, such as block ids. */
export function messageSignature(message: string): string {
  return shortenMessage(message).replace(/\d+/g, '#');
}

export interface ConfLookupContext {
  readonly registry: Registry;
  readonly cluster: ClusterPlan;
}

/** Finds a configuration key in a message, and formats it with the host's value: `a.b.policy = DEFAULT`. */
export function confKeyInMessage(
  message: string,
  record: TraceRecord,
  sources: ConfLookupContext,
): string | undefined {
  const property = findConfKey(message.match(PROPERTY_LIKE_WORD) ?? [], record, sources);
  return property?.value === undefined ? property?.key : `${property.key} = ${property.value}`;
}

/** Finds the first of `words` that is a configuration key, and returns it with its value on the event's host. */
export function findConfKey(
  words: readonly string[],
  { lane }: TraceRecord,
  { registry, cluster }: ConfLookupContext,
): { readonly key: string; readonly value: string | undefined } | undefined {
  const host = hostOfLane(cluster.hosts, lane);
  for (const [name, { definition }] of registry.configurationFiles) {
    const key = words.find((word) => Object.hasOwn(definition.keys, word));
    if (key === undefined) continue;
    const value =
      host?.conf[name]?.keys[key] ?? host?.release?.defaults[key] ?? definition.keys[key]!.default;
    return { key, value };
  }
  return undefined;
}
