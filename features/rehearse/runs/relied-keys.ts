/** Finds the keys that a plan relies on, although they have no effect in the simulation. */

import { unique } from '../../../core/base/util/lists.ts';
import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { Plan } from '../plan/plan.ts';
import type { Changes } from '../rehearsal.ts';
import type { RehearsalContext } from './trial.ts';

/** Lists such keys even if they have the same value in OLD and NEW. */
export function listReliedKeysWithoutEffect(
  context: RehearsalContext,
  plan: Plan,
  changes: Changes,
  caveats: ScenarioResult['caveats'] = [],
): string[] {
  const notModelled = caveats.filter(({ kind }) => kind === 'not-modelled').map(({ name }) => name);
  const hasNoEffect = (key: string) => notModelled.includes(key) || hasIgnoredValue(key, context);

  return unique([
    ...listReliedKeys(context, plan, changes).filter(hasNoEffect),
    ...keysSetOnlyByPlan(notModelled, plan, changes),
  ]);
}

/** Lists the keys that the plugins' procedures declare for the plan's steps and membership changes. */
function listReliedKeys(context: RehearsalContext, plan: Plan, changes: Changes): string[] {
  const reliesOn = (role: string) => context.roles.procedureOf(role)?.reliesOn;
  const addedOrRemoved = [...changes.added, ...changes.removed];

  return unique([
    ...rolesInSteps(context, plan, changes).flatMap((role) => reliesOn(role)?.step ?? []),
    ...addedOrRemoved.flatMap(({ role }) => reliesOn(role)?.members ?? []),
  ]);
}

function rolesInSteps({ subject }: RehearsalContext, plan: Plan, { settings }: Changes): string[] {
  // The steps of a user's plan do not name their daemons, so every role counts there.
  if (plan.path !== undefined) return subject.old.cluster.model.hosts.flatMap(({ roles }) => roles);

  return [
    ...plan.steps.flatMap(({ role }) => role ?? []),
    ...settings.flatMap(({ refresh }) => refresh),
  ];
}

/** Whether a host of OLD or NEW overrides the default of a key that the simulation does not read. */
function hasIgnoredValue(key: string, { subject, roles }: RehearsalContext): boolean {
  const { old, next = old } = subject;
  const catalogue = keyCatalogue(roles.registry);

  for (const host of [...old.cluster.model.hosts, ...next.cluster.model.hosts]) {
    for (const [file, { keys }] of Object.entries(host.conf)) {
      const isOverridden =
        key in keys && keys[key]!.trim() !== catalogue.defaultOf({ file, key }, host);
      if (isOverridden && !catalogue.isSimulated({ file, key })) return true;
    }
  }

  return false;
}

/** Keys that differ between OLD and NEW are evaluated elsewhere, but keys that only the plan sets are not. */
function keysSetOnlyByPlan(names: readonly string[], plan: Plan, { settings }: Changes): string[] {
  const commands = JSON.stringify(plan.steps.map((step) => step.commands));
  const changedKeys = settings.map(({ key }) => key);
  return names.filter(
    (name) => name.includes('.') && commands.includes(name) && !changedKeys.includes(name),
  );
}
