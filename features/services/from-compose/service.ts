/** A service of a Compose file, on its way into a cluster. */

import type { ServiceSettings } from '../../../core/plugin/declarations/containers.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { DoubtfulKey } from '../../../core/scenario/cluster-model.ts';
import type { ComposeProject } from '../../compose/project.ts';
import type { ComposeService } from '../../compose/service.ts';
import type { Additions } from './additions.ts';
import type { Remark } from './remarks.ts';

/** Data that becomes a part of a cluster file. */
export type Plain = Readonly<Record<string, unknown>>;

/** One reading of a project. Its problems go to the project's input. */
export interface Reading {
  readonly project: ComposeProject;
  readonly additions: Additions;
  readonly remarks: Remark[];
  readonly doubtfulKeys: DoubtfulKey[];
}

export interface Dependency {
  readonly service: string;
  readonly condition: string;
}

export interface PlannedService {
  readonly definition: ComposeService;
  readonly name: string;
  readonly at: Span;
  readonly image: string;
  /** One for each replica. */
  readonly hosts: readonly string[];
  readonly settings: ServiceSettings;
  readonly dependencies: readonly Dependency[];
  /** Whether it runs once and exits. */
  readonly isJob: boolean;
}

export function hostNames(services: readonly PlannedService[]): string[] {
  return services.flatMap(({ hosts }) => hosts);
}

export function argvOfService({
  settings: { entrypoint = [], command = [] },
}: PlannedService): string[] {
  return [...entrypoint, ...command];
}

/** A client needs the files with the service's passwords, but none of its data. */
export function volumesOfClient({ volumes }: ServiceSettings): ServiceSettings['volumes'] {
  return volumes.filter(
    ({ inline, isReadOnly, source, store }) => inline || (isReadOnly && source && !store),
  );
}

/** Returns `etcd` for `quay.io/coreos/etcd:v3.5.21`. */
export function repositoryName(image: string): string {
  return image.replace(/@.*/, '').replace(/.*\//, '').replace(/:.*/, '');
}

/** Adds the result to `taken`. Names that differ only in case are the same. */
export function freeName(wanted: string, taken: string[]): string {
  const isTaken = (name: string) =>
    taken.some((other) => other.toLowerCase() === name.toLowerCase());
  let name = wanted;
  for (let number = 2; isTaken(name); number++) name = `${wanted}${number}`;
  taken.push(name);
  return name;
}
