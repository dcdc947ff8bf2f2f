/** What both Docker and Quorate are asked about a stack. */

import { type Container, containersOf, type Stack } from './stacks.ts';

export interface Answer {
  readonly seed: number;
  /** Whether every member has come to run and to pass its healthcheck. If not, nothing else is compared. */
  readonly isUp: boolean;
  /** Of the container that is restarted. */
  readonly stopStatus?: number;
  /** What each container has printed, without the times. */
  readonly lines?: Readonly<Record<string, readonly string[]>>;
  /** For each dependency with a condition, whether the dependent has started only after it was met. */
  readonly waits?: Readonly<Record<string, boolean>>;
}

export function readOutput(
  stack: Stack,
  outputOf: (container: Container) => string,
): Pick<Answer, 'lines' | 'waits'> {
  const { services } = stack;
  const containers = containersOf(services).map((container) => ({
    ...container,
    lines: outputOf(container).split('\n').filter(Boolean),
  }));
  const timesOf = (name: string, event: string) =>
    containers
      .filter(({ service }) => service === name)
      .map(({ lines }) => Number(lines.find((line) => line.startsWith(event))?.split(' ')[1]));

  const waits = Object.entries(services).flatMap(([name, { depends_on = {} }]) =>
    Object.keys(depends_on)
      .filter((other) => depends_on[other].condition !== 'service_started')
      .map((other) => [
        `${name} for ${other}`,
        Math.min(...timesOf(name, '@started')) > Math.max(...timesOf(other, '@ready')),
      ]),
  );
  const lines = containers.map(({ service, replica, lines: all }) => [
    `${service}-${replica}`,
    all.filter((line) => !line.startsWith('@') && !isArbitrary(line, stack)),
  ]);
  return { lines: Object.fromEntries(lines), waits: Object.fromEntries(waits) };
}

/** Docker gives the address of a container that has ended to the next, and tells one on several networks only one. */
function isArbitrary(line: string, { services, stopped, restarted }: Stack): boolean {
  const [, name] = /^reaches the address of \/board\/(\w+)$/.exec(line) ?? [];
  if (name === undefined) return false;

  const { environment, networks = [] } = services[name]!;
  const hasEnded = environment.IS_JOB || [stopped?.service, restarted.service].includes(name);
  return hasEnded || Object.keys(networks).length > 1;
}
