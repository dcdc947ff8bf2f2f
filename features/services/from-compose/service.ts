/** A service of a Compose file, as the conversion needs it. */

import type { VolumePlan } from '../../../core/plugin/declarations/programs.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { ComposeProject } from '../../compose/project.ts';
import type { Remark } from './remarks.ts';
import type { DotenvSecrets } from './secrets.ts';

export interface Conversion {
  readonly project: ComposeProject;
  readonly secrets: DotenvSecrets;
  readonly remarks: Remark[];
}

export interface ComposeHost {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly ip: string | undefined;
}

export interface Healthcheck {
  readonly argv: readonly string[];
  readonly timeoutMs: number;
  /** How long Docker waits for a starting container before it calls it unhealthy. */
  readonly patienceMs: number;
}

export interface Dependency {
  readonly service: string;
  readonly waitsUntilHealthy: boolean;
}

export interface ConvertedService {
  readonly name: string;
  readonly at: Span;
  readonly image: string;
  /** One for each replica. */
  readonly hosts: readonly ComposeHost[];
  readonly entrypoint: readonly string[] | undefined;
  readonly command: readonly string[] | undefined;
  readonly user: string | undefined;
  readonly workdir: string | undefined;
  readonly env: Readonly<Record<string, string>>;
  readonly envFiles: readonly string[];
  readonly volumes: readonly VolumePlan[];
  /** The files of its `secrets`, which reports must mask. */
  readonly secretFiles: readonly string[];
  readonly healthcheck: Healthcheck | undefined;
  readonly dependencies: readonly Dependency[];
  /** Whether it runs once and exits. */
  readonly isJob: boolean;
}

export function hostNames(services: readonly ConvertedService[]): string[] {
  return services.flatMap(({ hosts }) => hosts.map(({ name }) => name));
}

export function argvOfService({ entrypoint = [], command = [] }: ConvertedService): string[] {
  return [...entrypoint, ...command];
}

/** Returns `etcd` for `quay.io/coreos/etcd:v3.5.21`. */
export function repositoryName(image: string): string {
  return image.replace(/@.*/, '').replace(/.*\//, '').replace(/:.*/, '');
}
