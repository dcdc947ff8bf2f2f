/** Real hosts report the process events of daemons and workloads only. Finds the checks that ask about other programs. */

import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { Matcher } from '../../../core/plugin/matchers/matcher.ts';
import type { Note } from '../../../core/result/note.ts';
import { notesOn } from '../../../core/rules/judge.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { type Leaf, leaves } from '../../../core/scenario/step-parts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { collectChecks } from '../../../core/timeline/assertions/check-needs.ts';
import type { RealPlugin } from '../plugins.ts';
import { APACHE_RULES } from '../rules/index.ts';

export const PROCESS_EVENTS: readonly string[] = [
  EVENT_KIND.started,
  EVENT_KIND.exited,
  EVENT_KIND.stopped,
  EVENT_KIND.continued,
];

/** Text without wildcards or placeholders. */
const PROGRAM_NAME = /^[\w.-]+$/;

/** How many of the programs that a check asks about are reported. All, if it is no check of a process event. */
export function reportedShare(
  { expectation, options }: Leaf,
  registry: Registry,
  realPlugins: readonly RealPlugin[],
): 'all' | 'some' | 'none' {
  if (expectation !== 'event' || !PROCESS_EVENTS.includes(String(options.event))) return 'all';

  const { program } = (options.fields ?? {}) as { readonly program?: Matcher };
  if (program?.kind !== 'text' || !PROGRAM_NAME.test(program.text)) return 'some';

  const isDaemon = realPlugins.some(({ roles = {} }) => Object.hasOwn(roles, program.text));
  return isDaemon || registry.workloads.has(program.text) ? 'all' : 'none';
}

export function notesOnUnreportedPrograms(
  scenario: ScenarioModel,
  registry: Registry,
  realPlugins: readonly RealPlugin[],
): Note[] {
  const settings = { waivers: scenario.waivers, rules: APACHE_RULES };
  return leaves(collectChecks(scenario))
    .filter((check) => check.expectation === 'event')
    .flatMap((check) => {
      const event = String(check.options.event);
      const isFullyReported = reportedShare(check, registry, realPlugins) === 'all';
      return notesOn({ kind: 'real-event-checked', event, isFullyReported }, check, settings);
    });
}
