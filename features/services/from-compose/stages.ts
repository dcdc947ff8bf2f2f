/** Turns `depends_on` into a start order, and the one-shot jobs into a stage that forms the cluster. */

import { defaultStartCommand } from '../../../core/scenario/validate/start-roles.ts';
import type { ProgramGroup } from './programs.ts';
import { type Conversion, type ConvertedService, hostNames } from './service.ts';
import { formatMillis, type Plain } from './settings.ts';

export const FORMING_STAGE = 'formed';
const JOB_WITHIN = '2m';

/** Returns the steps of `running`, which is empty if the default order will do, and those of the forming stage. */
export function convertStages(
  groups: readonly ProgramGroup[],
  clientHost: string,
  conversion: Conversion,
): Record<'running' | typeof FORMING_STAGE, Plain[]> {
  const groupOf = (service: ConvertedService) =>
    groups.find(({ services }) => services.includes(service))!;
  const services = groups.flatMap((group) => group.services);
  const rounds = startRounds(services, conversion);

  const stepsOf = (round: readonly ConvertedService[]): Plain[] => {
    const awaited = services.filter(({ name }) =>
      round.some(({ dependencies }) =>
        dependencies.some(
          ({ service, waitsUntilHealthy }) => service === name && waitsUntilHealthy,
        ),
      ),
    );
    return [
      ...byGroup(awaited, groupOf).flatMap(([group, members]) => healthSteps(group, members)),
      ...byGroup(round, groupOf).map(([group, members]) => startStep(group, members)),
    ];
  };

  // A job that no member waits for runs once all members have started.
  const isNeededEarly = (service: ConvertedService): boolean =>
    !service.isJob || services.some((other) => dependsOn(other, service) && isNeededEarly(other));
  const early = rounds.map((round) => round.filter(isNeededEarly));
  const late = rounds.map((round) => round.filter((service) => !isNeededEarly(service)));

  const forming = [
    ...late.flatMap(stepsOf),
    ...groups.flatMap((group) => (group.known ? healthSteps(group, group.services) : [])),
    ...groups
      .flatMap(({ known }) => known?.forming ?? [])
      .map((run) => ({ host: clientHost, run, within: JOB_WITHIN })),
  ];

  const isOrdered = early.filter((round) => round.length > 0).length > 1;
  const starts = early.flatMap(stepsOf);

  // `formed-by` needs a program with states.
  if (forming.length > 0 && groups.some(({ keys }) => 'states' in keys)) {
    const running = isOrdered ? [...starts, ...groups.flatMap(startedCheck)] : [];
    return { running, [FORMING_STAGE]: forming };
  }

  const withinMs = Math.max(...groups.map(({ readyWithinMs }) => readyWithinMs));
  const ready = { expect: { cluster: 'whole' }, within: formatMillis(withinMs) };
  const running = isOrdered || forming.length > 0 ? [...starts, ...forming, ready] : [];
  return { running, [FORMING_STAGE]: [] };
}

/** Each round has the services whose dependencies are all in earlier rounds. There are none if it reports a cycle. */
function startRounds(
  services: readonly ConvertedService[],
  { project }: Conversion,
): ConvertedService[][] {
  const rounds: ConvertedService[][] = [];
  let waiting = services;
  while (waiting.length > 0) {
    const others = waiting;
    const round = others.filter((service) => !others.some((other) => dependsOn(service, other)));
    if (round.length === 0) {
      project.input.report('import/dependency-cycle', { name: others[0]!.name }, others[0]!.at);
      return [];
    }
    rounds.push(round);
    waiting = others.filter((service) => !round.includes(service));
  }
  return rounds;
}

function dependsOn({ dependencies }: ConvertedService, { name }: ConvertedService): boolean {
  return dependencies.some(({ service }) => service === name);
}

function byGroup(
  services: readonly ConvertedService[],
  groupOf: (service: ConvertedService) => ProgramGroup,
): [ProgramGroup, ConvertedService[]][] {
  return [...new Set(services.map(groupOf))].map((group) => [
    group,
    services.filter((service) => groupOf(service) === group),
  ]);
}

/** A job is tried again until it succeeds, since it may start before its peers listen. */
function startStep({ name }: ProgramGroup, services: readonly ConvertedService[]): Plain {
  const host = hostNames(services);
  return services[0]!.isJob
    ? { host, run: name, within: JOB_WITHIN }
    : { host, run: defaultStartCommand(name) };
}

/** Waits until those of the services that have a healthcheck pass it. */
export function healthSteps(group: ProgramGroup, services: readonly ConvertedService[]): Plain[] {
  const { healthClient: run, readyWithinMs } = group;
  const host = hostNames(services.filter(({ healthcheck }) => healthcheck));
  return run && host.length > 0 ? [{ host, run, within: formatMillis(readyWithinMs) }] : [];
}

/** What the default stage `running` would wait for before the cluster is formed: any state of each member. */
function startedCheck({ name, services, known, readyWithinMs }: ProgramGroup): Plain[] {
  if (!known) return [];
  const states = Object.keys(known.keys.states as Plain);
  const anyState = states.length === 1 ? states[0] : `<${states.join('|')}>`;
  return [
    {
      expect: { role: name, host: hostNames(services), is: anyState },
      within: formatMillis(readyWithinMs),
    },
  ];
}
