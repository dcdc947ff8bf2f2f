/** Finds the keys that a plan relies on, although they have no effect in the simulation. */

import { unique } from '../../../core/base/util/lists.ts';
import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { Plan } from '../plan/plan.ts';
import type { Changes } from '../rehearsal.ts';
import type { RehearsalContext } from './trial.ts';

/** Lists such keys even if they have the same value in OLD and NEW. */
export function listReliedKeysWithoutEffect(
  { subject: { old, next = old }, roles }: RehearsalContext,
  plan: Plan,
  { settings, added, removed }: Changes,
  caveats: ScenarioResult['caveats'] = [],
): string[] {
  // `moved` has the roles that gain or lose a daemon, and `stepped` the roles that the plan's steps act on.
  const moved = [...added, ...removed].map(({ role }) => role);
  // The steps of a user's plan do not name their daemons, so every role counts there.
  const stepped =
    plan.path === undefined
      ? [
          ...plan.steps.flatMap(({ role }) => role ?? []),
          ...settings.flatMap(({ refresh }) => refresh),
        ]
      : old.cluster.model.hosts.flatMap((host) => host.roles);

  const relied = [
    ...unique(stepped).flatMap((role) => roles.procedureOf(role)?.reliesOn?.step ?? []),
    ...unique(moved).flatMap((role) => roles.procedureOf(role)?.reliesOn?.members ?? []),
  ];
  const catalogue = keyCatalogue(roles.registry);
  const hosts = [...old.cluster.model.hosts, ...next.cluster.model.hosts];

  const isIgnored = (key: string) =>
    hosts.some((host) =>
      Object.entries(host.conf).some(
        ([file, { keys }]) =>
          key in keys &&
          keys[key]!.trim() !== catalogue.defaultOf({ file, key }, host) &&
          !catalogue.isSimulated({ file, key }),
      ),
    );

  const noted = caveats.flatMap(({ kind, name }) => (kind === 'not-modelled' ? name : []));
  // Keys that differ between OLD and NEW are evaluated elsewhere, but keys that only the plan sets are not.
  const commands = JSON.stringify(plan.steps.map((step) => step.commands));
  const isSetByPlan = (key: string) =>
    key.includes('.') && commands.includes(key) && !settings.some((change) => change.key === key);

  return unique([
    ...relied.filter((key) => noted.includes(key) || isIgnored(key)),
    ...noted.filter(isSetByPlan),
  ]);
}
