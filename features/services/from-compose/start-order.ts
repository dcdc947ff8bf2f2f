/** Turns `depends_on` into the steps that start the services. As in Compose, each waits only for its own dependencies. */

import { HEALTHCHECK_DEFAULTS } from '../../../core/plugin/declarations/containers.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import type { SourceNode } from '../../../core/plugin/values/source.ts';
import { toSourceNode } from '../../../core/scenario/load/plain.ts';
import { defaultStartCommand } from '../../../core/scenario/validate/start-roles.ts';
import type { ProgramGroup } from './programs.ts';
import type { Dependency, Plain, PlannedService, Reading } from './service.ts';

/** The name of the first step. An event since then counts, even if it came before its check began. */
const BEGINNING = 'compose-up';
const DEFAULT_PATIENCE_MS = 120_000;
/** Docker takes about this long to start the next container, and a service without retries may rely on that. */
const HEAD_START = '500ms';
/** Docker's delays before each restart of a job, in seconds. A further one would come too late. */
const BACK_OFF_SECONDS = [0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 51.2];

export function formatMillis(ms: number): string {
  return formatDuration(Math.round(ms * 1_000));
}

/** How long a service has to become ready, or a job to finish. Its healthcheck may allow more than the cluster file. */
export function patienceMsOf({ name, settings }: PlannedService, { additions }: Reading): number {
  const written = settings.healthcheck ?? {};
  const { startPeriodMs, retries, intervalMs } = { ...HEALTHCHECK_DEFAULTS, ...written };
  const setsTimes = (written.startPeriodMs ?? written.retries ?? written.intervalMs) !== undefined;
  const untilUnhealthyMs = setsTimes ? startPeriodMs + retries * intervalMs : 0;

  // Without ports, nothing shows a service ready before its first check.
  const firstCheckMs = written.test && !settings.ports ? intervalMs : 0;
  const leastMs = firstCheckMs + (additions.readyWithinMs ?? DEFAULT_PATIENCE_MS);
  return additions.of(name).readyWithinMs ?? Math.max(leastMs, untilUnhealthyMs);
}

export function startSteps(
  groups: readonly ProgramGroup[],
  clientHost: string,
  reading: Reading,
): SourceNode {
  const order = new StartOrder(groups, reading);
  const services = groups.flatMap((group) => group.services);
  const { at } = services[0]!;

  const branches = services.map((service) =>
    toSourceNode({ steps: order.stepsOf(service) }, service.at),
  );
  const parallel = {
    key: 'parallel',
    keyAt: at,
    value: { kind: 'list', items: branches, at },
  } as const;
  const forming = groups.flatMap(({ known, services: [first] }) =>
    (known?.forming ?? []).map((run) =>
      toSourceNode(
        { host: clientHost, run, within: formatMillis(patienceMsOf(first!, reading)) },
        first!.at,
      ),
    ),
  );

  const beginning = toSourceNode({ wait: '1ms', as: BEGINNING }, at);
  return {
    kind: 'list',
    items: [beginning, { kind: 'map', entries: [parallel], at }, ...forming],
    at,
  };
}

class StartOrder {
  private readonly programs = new Map<string, { service: PlannedService; program: string }>();
  /** By service. Undefined while it is being computed. */
  private readonly deadlinesMs = new Map<string, number | undefined>();

  constructor(
    groups: readonly ProgramGroup[],
    private readonly reading: Reading,
  ) {
    for (const { name: program, services } of groups)
      for (const service of services) this.programs.set(service.name, { service, program });
  }

  stepsOf(service: PlannedService): Plain[] {
    const { dependencies, hosts: host, isJob } = service;
    const { program } = this.programs.get(service.name)!;
    const needsHeadStart = dependencies.some(({ condition }) => condition === 'service_started');

    return [
      ...dependencies.flatMap((dependency) => this.waitsFor(dependency)),
      ...(needsHeadStart ? [{ wait: HEAD_START }] : []),
      isJob ? this.jobStep(service, program) : { host, run: defaultStartCommand(program) },
    ];
  }

  private waitsFor({ service: name, condition }: Dependency): Plain[] {
    const { service, program } = this.programs.get(name)!;
    const within = formatMillis(this.deadlineMsOf(service));
    const event = {
      service_started: { event: 'process/started', program },
      service_healthy: { event: 'node/health', status: 'healthy' },
      service_completed_successfully: { event: 'process/exited', program, code: 0 },
    }[condition];
    return service.hosts.map((host) => ({ expect: { ...event, host, since: BEGINNING }, within }));
  }

  /** From the beginning, since the service may itself wait for others. Reports a cycle. */
  private deadlineMsOf(service: PlannedService): number {
    const { name, at, dependencies } = service;
    if (this.deadlinesMs.has(name))
      return (
        this.deadlinesMs.get(name) ??
        this.reading.project.input.report('import/dependency-cycle', { name }, at) ??
        0
      );

    this.deadlinesMs.set(name, undefined);
    const earlierMs = dependencies.map((other) =>
      this.deadlineMsOf(this.programs.get(other.service)!.service),
    );
    const deadlineMs = Math.max(0, ...earlierMs) + patienceMsOf(service, this.reading);
    this.deadlinesMs.set(name, deadlineMs);
    return deadlineMs;
  }

  /** A job is a client, so its restart policy is a loop around it. */
  private jobStep(service: PlannedService, program: string): Plain {
    const { restartPolicy } = service.definition;
    const delays = [0, ...BACK_OFF_SECONDS.slice(0, restartPolicy?.retries)].join(' ');
    const run = restartPolicy
      ? `for delay in ${delays}; do sleep $delay; ${program} && break; done`
      : program;
    return {
      host: service.hosts,
      run,
      expect: { exit: 0, took: `at most ${formatMillis(patienceMsOf(service, this.reading))}` },
    };
  }
}
