/** Observes which hosts an `each Role` has skipped because their daemons were dead. */

import {
  describeSelector,
  mayIncludeDead,
  roleSelectorsIn,
  type Selector,
} from '../../plugin/matchers/selector.ts';
import type { Subject } from '../../rules/judge.ts';
import type { Observe } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { StepScope } from '../step-scope.ts';
import type { StepView } from '../view/step-view.ts';

interface StepOnHosts {
  readonly context: RunContext;
  readonly step: Subject & { readonly host: Selector };
  readonly scope: StepScope;
}

/** Resolves the `host` of a step, and observes the members that it skips. @throws SelectionError */
export function selectHosts({ context, step, scope }: StepOnHosts): readonly string[] {
  const world = context.stepView(scope, context.randomLabels.of(step, scope.path));
  const hosts = world.hosts(step.host);
  if (!scope.setup) observeSelections(context.observe, world, step);
  return hosts;
}

/** Examines the selectors that `world` has just resolved to hosts. */
export function observeSelections(observe: Observe, world: StepView, subject: Subject): void {
  const selected = new Set([...world.selectedHosts.values()].flat());
  for (const selector of roleSelectorsIn([...world.selectedHosts.keys()]).filter(mayIncludeDead)) {
    observe(
      {
        kind: 'role-selection',
        selector: describeSelector(selector),
        role: selector.role,
        skipped: world.membersOf(selector).filter((host) => !selected.has(host)),
        members: describeSelector({ ...selector, includesDead: true }),
        running: describeSelector({ ...selector, includesDead: false }),
      },
      subject,
    );
  }
}
