/** Checks the program that a workload names as its `adapter`. */

import { msg } from '../../base/errors/message.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapNode, Span } from '../../plugin/values/source.ts';
import { claimedRoles } from './claimed-roles.ts';
import { entryOf } from './shape.ts';

/** The keys that an adapter must have, each with an example value for the error message. */
const REQUIRED_KEYS = { http: '8080', states: '{ ready: listening }' };
/**
 * Keys that an adapter may not have. They would have no effect, since it is ready as soon as it prints a state line.
 */
const KEYS_OF_MEMBERS = ['poll', 'standing', 'exclusive', 'formed-by'];

export function checkAdapter(
  name: string,
  at: Span,
  context: ProblemSink & { readonly cluster: MapNode; readonly program: MapNode },
): void {
  const programs = entryOf(context.cluster, 'programs')!.value as MapNode;
  const otherPrograms = programs.entries.filter(({ value }) => value !== context.program);
  const adapter = otherPrograms.find(({ key }) => key === name);
  if (!adapter) {
    const what = msg`[another-program] another program under \`programs\``;
    const names = otherPrograms.map(({ key }) => key);
    return report(context, 'cluster/undeclared', { name, what }, at, didYouMean(name, names));
  }
  if (adapter.value.kind !== 'map') return;

  const where = msg`[the-adapter] the adapter \`${name}\``;
  for (const [key, example] of Object.entries(REQUIRED_KEYS)) {
    const value = entryOf(adapter.value, key)?.value;
    if (!value || (value.kind === 'map' && value.entries.length === 0))
      report(context, 'language/missing-key', { where, key, example }, adapter.keyAt);
  }

  for (const { key, keyAt } of adapter.value.entries) {
    if (KEYS_OF_MEMBERS.includes(key))
      report(context, 'language/both', { keys: `\`adapter\` and \`${key}\`` }, keyAt);
  }

  const role = claimedRoles(context.cluster).find(
    ({ text }) => text.toLowerCase() === name.toLowerCase(),
  );
  if (role) report(context, 'cluster/adapter-as-role', { name }, role.at);
}
