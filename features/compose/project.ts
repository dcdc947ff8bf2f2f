/**
 * A Docker Compose project as typed values with their source positions, for the importer and for real members alike.
 *
 * A value is read when it is first asked for, because a missing variable matters only where it is used. An import
 * never looks at `ports`, so `ports: ["${PORT:?}"]` does not stop it. Reading `image: ${IMAGE:?}` reports a problem to
 * `input`, and reading `image: ${IMAGE}` adds to `unset`.
 */

import { dirname } from 'node:path';
import type { ComposeVariable } from '../../core/scenario/cluster-model.ts';
import type { ImportInput } from '../source-files/input.ts';
import { ComposeModel } from './fields/model.ts';
import type { ProjectFiles } from './project-files.ts';
import { ComposeService } from './service.ts';

export class ComposeProject {
  /** All services, including those of inactive profiles. */
  readonly services: readonly ComposeService[];
  readonly #model: ComposeModel;

  /** @param shell the variables of the user's shell. An import takes none, so that it is the same everywhere */
  constructor(
    readonly input: ImportInput,
    { files, directory }: Pick<ProjectFiles, 'files' | 'directory'>,
    shell: NodeJS.ProcessEnv = {},
  ) {
    const model = new ComposeModel(input, files, directory, shell);
    this.#model = model;
    this.services = [...model.services].map(
      ([name, field]) => new ComposeService(name, field, model),
    );
  }

  /** All Compose files that were read. */
  get files(): ReadonlySet<string> {
    return this.#model.files;
  }

  /** The files of variables that were read. */
  get envFiles(): ReadonlySet<string> {
    return this.#model.envFiles;
  }

  /** The directory of the file that overrides all others. */
  get directory(): string {
    return dirname(this.#model.root.definitions.at(-1)?.value.file ?? this.input.directory);
  }

  /** True if a missing file may define more services. */
  get isIncomplete(): boolean {
    return this.#model.isIncomplete;
  }

  /** The variables that were used so far, and have no value. */
  get unset(): Set<string> {
    return this.#model.unset;
  }

  /** The variables that were used so far, and have a value. */
  get usedVariables(): ComposeVariable[] {
    return [...this.#model.usedVariables.values()];
  }

  /** Finds a service by its name or its `container_name`. */
  serviceNamed(name: string): ComposeService | undefined {
    return this.services.find((service) => service.name === name || service.containerName === name);
  }

  /** Also returns the variables without a value that `read` has used. */
  withUnset<T>(read: () => T): { value: T; unset: string[] } {
    const earlier = [...this.unset];
    this.unset.clear();

    const value = read();
    const unset = [...this.unset];
    for (const variable of earlier) this.unset.add(variable);
    return { value, unset };
  }

  /** Reads values that the caller can do without. Their variables are not reported. */
  quietly<T>(read: () => T): T {
    this.#model.isMuted = true;
    const value = read();
    this.#model.isMuted = false;
    return value;
  }
}
