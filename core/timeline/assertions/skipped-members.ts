/** Notes an `each Role` that skipped a host because its daemon was dead. Checks and loops include such hosts. */

import {
  describeSelector,
  mayIncludeDead,
  roleSelectorsIn,
  type Selector,
} from '../../plugin/matchers/selector.ts';
import type { StepScope } from '../outcome.ts';
import type { RunContext } from '../run-context.ts';
import type { StepView } from '../view/step-view.ts';
import type { Noted, NoteLog } from './notes.ts';

interface StepOnHosts {
  readonly context: RunContext;
  readonly step: Noted & { readonly host: Selector };
  readonly scope: StepScope;
}

/** Resolves the `host` of a step, and notes the members that it skips. @throws SelectionError */
export function selectHosts({ context, step, scope }: StepOnHosts): readonly string[] {
  const world = context.stepView(scope, context.randomLabels.of(step, scope.path));
  const hosts = world.hosts(step.host);
  if (!scope.setup) noteSkippedMembers(context.notes, world, step);
  return hosts;
}

/** Examines the selectors that `world` has just resolved to hosts. */
export function noteSkippedMembers(notes: NoteLog, world: StepView, noted: Noted): void {
  const selected = new Set([...world.selectedHosts.values()].flat());
  for (const selector of roleSelectorsIn([...world.selectedHosts.keys()]).filter(mayIncludeDead)) {
    const skipped = world.membersOf(selector).filter((host) => !selected.has(host));
    if (skipped.length === 0) continue;
    const facts = {
      selector: describeSelector(selector),
      role: selector.role,
      hosts: skipped.join(', '),
      members: describeSelector({ ...selector, includesDead: true }),
      running: describeSelector({ ...selector, includesDead: false }),
    };
    notes.add('check/skipped-member', facts, noted, []);
  }
}
