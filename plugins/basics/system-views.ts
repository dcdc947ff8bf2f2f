/** Asks daemons for the views that plugins need for `cluster: serving` and `cluster: redundant`. */

import type { CheckWorld, Probe, ProcessView, TraceValue } from '../../core/plugin/index.ts';

export type AnswerOf = (daemon: ProcessView) => TraceValue;
export type FurtherAnswerOf = (daemon: ProcessView, view: string) => TraceValue;

export function askSystems(world: CheckWorld, part: 'writes' | 'redundancy'): Probe[] {
  return world.systems.flatMap((system) => {
    const asks = system[part]?.asks;
    if (!asks) return [];
    const { role: program, view } = asks;
    // A daemon can join on any host.
    return world.cluster.hosts.map(
      ({ name: host }): Probe => ({ kind: 'view', host, program, view, argument: '' }),
    );
  });
}

export function askFurther(world: CheckWorld): Probe[] {
  return world.systems
    .flatMap(({ redundancy }) => redundancy?.asksFurther?.(world) ?? [])
    .map(({ daemon: { host, program }, view, argument }) => ({
      kind: 'view',
      host,
      program,
      view,
      argument,
    }));
}

export function answersByDaemon(
  answers: readonly TraceValue[],
  probes: readonly Probe[],
): AnswerOf {
  return ({ host, program }) => {
    const isOwn = (probe: Probe) =>
      probe.kind === 'view' && probe.host === host && probe.program === program;
    return answers[probes.findIndex(isOwn)] ?? null;
  };
}

/** `answers` are those to `askFurther`. */
export function furtherAnswers(answers: readonly TraceValue[], world: CheckWorld): FurtherAnswerOf {
  const probes = askFurther(world);
  return ({ host, program }, view) => {
    const isOwn = (probe: Probe) =>
      probe.kind === 'view' &&
      probe.host === host &&
      probe.program === program &&
      probe.view === view;
    return answers[probes.findIndex(isOwn)] ?? null;
  };
}
