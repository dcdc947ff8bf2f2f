/** Evaluates invariants, which are pure reducers over the trace. Skips those that the scenario lists in `without`. */

import { concat, render, type Text } from '../../base/errors/message.ts';
import type { InvariantDefinition } from '../../plugin/declarations/define.ts';
import { eventKind } from '../../plugin/loading/reserved.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { VacuousCheck } from '../../result/result.ts';
import { toNote } from '../../scenario/strict.ts';
import type { StrictRule } from '../../scenario/strict-levels.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { RunContext } from '../run-context.ts';

/** Starts checking invariants. Returns a function that lists those that held only because they saw no events, or excused a loss. */
export function monitorInvariants(context: RunContext): () => readonly VacuousCheck[] {
  const { registry, scenario, timeline, view } = context;
  const disabled = new Set(scenario.without.map(({ invariant }) => invariant));
  // The invariants that have not yet seen an event of their `on` handlers, each with its plugin.
  const silent = new Map<string, string>();
  const noteSources: (() => VacuousCheck[])[] = [];
  const restarts: RunContext['onLossAccepted'][] = [];
  context.onLossAccepted = (role, hosts) => {
    for (const restart of restarts) restart(role, hosts);
  };

  // The plugins of which a role has started. Only their invariants are listed for having seen no events.
  const active = new Set<string>();
  timeline.on(EVENT_KIND.started, ({ data }) => {
    const role = registry.roles.get(String(data.program));
    if (role) active.add(role.plugin);
  });

  for (const [name, { plugin, definition }] of registry.invariants) {
    if (disabled.has(name)) continue;

    silent.set(name, plugin);
    let state = definition.start(scenario.cluster);
    restarts.push((loser, hosts) => {
      if (registry.roles.get(loser)!.plugin !== plugin) return;
      if (definition.dataOf !== undefined && definition.dataOf !== loser) return;
      if (definition.afterLoss) definition.afterLoss(state, hosts);
      else state = definition.start(scenario.cluster);
    });

    noteSources.push(
      () => excuseNotes(name, definition.excused?.(state), context),
      () => ownNotes(name, definition, state, context),
    );

    const { background = {}, on } = definition;
    for (const [key, handler] of [...Object.entries(background), ...Object.entries(on)]) {
      let endsSilence = key in on;
      timeline.on(eventKind(plugin, key), (record) => {
        if (endsSilence) silent.delete(name);
        endsSilence = false;
        handler(state, view.event(record), (why, hint) =>
          context.fail({
            kind: 'invariant',
            by: name,
            message: concat`${name}: ${why}`,
            at: scenario.at,
            expected: definition.summary,
            actual: why,
            hint,
            about: record,
          }),
        );
      });
    }
  }

  return () => [
    ...noteSources.flatMap((notes) => notes()),
    ...[...silent].flatMap(([check, plugin]) =>
      active.has(plugin) ? [{ check, at: undefined, why: 'none of its events occurred' }] : [],
    ),
  ];
}

function excuseNotes(
  name: string,
  why: Text | undefined,
  { scenario }: RunContext,
): VacuousCheck[] {
  const code = 'check/loss-excused';
  if (why === undefined || scenario.silencedNotes?.includes(code)) return [];
  return [{ ...toNote(name, warning(code, { why }, scenario.at)), isMinor: true }];
}

function ownNotes(
  check: string,
  definition: InvariantDefinition,
  state: unknown,
  { scenario }: RunContext,
): VacuousCheck[] {
  return (definition.notes?.(state) ?? [])
    .filter(({ code }) => !scenario.silencedNotes?.includes(code))
    .map((note) => {
      const rule: StrictRule = `${note.code}:invariant`;
      return render({ ...note, check, at: scenario.at, rule });
    });
}
