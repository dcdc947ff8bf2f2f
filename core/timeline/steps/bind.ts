/** Binds the names of a `let`. */

import type { Selector } from '../../plugin/matchers/selector.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { Binding } from '../../scenario/step-parts.ts';
import { observeSelections } from '../assertions/skipped-members.ts';
import type { RunContext } from '../run-context.ts';
import type { BoundNames } from '../view/names.ts';

export async function bindNames(
  context: RunContext,
  bindings: readonly Binding[],
  names: BoundNames,
  path = '',
): Promise<void> {
  for (const binding of bindings) {
    const { name, value, at } = binding;
    if ('text' in value) names.bindText(name, expandPlaceholders(value.text, names.text));
    else {
      const world = context.stepView(
        { names },
        context.randomLabels.of(binding, `let/${name}`, path),
      );
      const hosts = world.hosts(value.selector);
      observeSelections(context.observe, world, { title: `let: ${name}`, at });
      names.bindHosts(name, hosts, idsOf(value.selector, hosts, context));
    }
  }
}

/** Returns the selected role's configured id on each host, falling back to the host name. */
function idsOf(
  selector: Selector,
  hosts: readonly string[],
  { registry, scenario }: RunContext,
): readonly string[] {
  const role = selector.kind === 'role' && registry.roles.get(selector.role)?.definition;
  return hosts.map((name) => {
    const plan = scenario.cluster.hosts.find((host) => host.name === name);
    return (role && plan && role.id?.(plan)) || name;
  });
}
