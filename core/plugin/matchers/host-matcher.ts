/** Matchers for hosts. A bound name may stand for several hosts or for an address, so it is resolved during the run. */

import type { Matcher } from './matcher.ts';

interface HostNames {
  filled(text: string): string;
  hostsInText(text: string, source: string): readonly string[];
}

export function anyHostOf(hosts: readonly string[]): Matcher {
  return { kind: 'text', text: hosts.length === 1 ? hosts[0]! : `<${hosts.join('|')}>` };
}

/** @throws SelectionError if a name stands for something that is not a host */
export function withHostsResolved(matcher: Matcher, names: HostNames): Matcher {
  if (matcher.kind === 'not')
    return { kind: 'not', matcher: withHostsResolved(matcher.matcher, names) };
  if (matcher.kind !== 'text' || !matcher.listsHosts) return matcher;
  return anyHostOf(names.hostsInText(names.filled(matcher.text), matcher.text));
}
