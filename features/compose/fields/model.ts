/** A project of Docker Compose as `docker compose config` shows it: included, extended, merged and interpolated. */

import { basename, dirname, resolve } from 'node:path';
import type { ComposeVariable } from '../../../core/scenario/cluster-model.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { readEnvFile } from '../env-file.ts';
import type { VariableLookup } from '../variables.ts';
import {
  ComposeField,
  type ComposeScope,
  type FieldDefinition,
  type VariableLog,
} from './field.ts';

const REMOTE = /^([a-z]+:\/\/|git@)/;

export class ComposeModel implements VariableLog {
  readonly name: string;
  readonly root: ComposeField;
  /** All services, including those of inactive profiles. */
  readonly services = new Map<string, ComposeField>();
  readonly profiles: readonly string[];
  /** All Compose files that were read. */
  readonly files = new Set<string>();
  /** The files of variables that it reads. */
  readonly envFiles = new Set<string>();
  readonly unset = new Set<string>();
  /** The variables that have been read from `.env` or from the shell. */
  readonly usedVariables = new Map<string, ComposeVariable>();
  isMuted = false;
  /** True if a missing file may define more services. */
  isIncomplete = false;

  /**
   * @param workingDirectory the working directory of `docker compose`
   * @param shell its environment, which overrides `.env`
   */
  constructor(
    readonly input: ImportInput,
    files: readonly string[],
    workingDirectory: string,
    readonly shell: NodeJS.ProcessEnv,
  ) {
    const directory = dirname(files[0]!);
    const outer = this.#environment(directory, workingDirectory);

    this.name = this.#projectName(files, { directory, lookup: outer });
    const lookup: VariableLookup = (key) =>
      key === 'COMPOSE_PROJECT_NAME' ? this.name : outer(key);
    this.profiles = (lookup('COMPOSE_PROFILES') ?? '').split(',').map((text) => text.trim());

    const documents = files.flatMap((file) => this.#load(file, { directory, lookup }, []));
    this.root = new ComposeField(this, documents);

    for (const [service, { definitions }] of servicesOf(this.root).entries) {
      const extended = definitions.flatMap((definition) => this.#extended(definition, []));
      this.services.set(service, new ComposeField(this, extended));
    }
  }

  #environment(directory: string, workingDirectory: string): VariableLookup {
    const shell: VariableLookup = (name) =>
      name === 'PWD' ? workingDirectory : this.#inShell(name);
    return this.#withEnvFiles(shell, [
      resolve(directory, '.env'),
      resolve(workingDirectory, '.env'),
    ]);
  }

  #inShell(name: string): string | undefined {
    const value = Object.hasOwn(this.shell, name) ? this.shell[name] : undefined;
    if (value !== undefined && name !== 'HOME')
      this.usedVariables.set(`${name}=${value}`, { name, value, isFromShell: true });
    return value;
  }

  #projectName(files: readonly string[], scope: ComposeScope): string {
    const declaredNames = files
      .flatMap((file) => DocumentNode.allIn(this.input, file, false))
      .flatMap((value) => new ComposeField(this, [{ value, scope }]).get('name').text || []);

    const name =
      scope.lookup('COMPOSE_PROJECT_NAME') || declaredNames.at(-1) || basename(scope.directory);
    return name
      .toLowerCase()
      .replace(/[^\w-]/g, '')
      .replace(/^[_-]+/, '');
  }

  #withEnvFiles(outer: VariableLookup, paths: readonly string[]): VariableLookup {
    const values = new Map<string, string>();
    const inFiles: VariableLookup = (name) => {
      const value = values.get(name);
      if (value !== undefined)
        this.usedVariables.set(`${name}=${value}`, { name, value, isFromShell: false });
      return value;
    };
    const lookup: VariableLookup = (name) => outer(name) ?? inFiles(name);

    for (const path of new Set(paths)) {
      this.envFiles.add(path);
      for (const [name, { value }] of readEnvFile(this.input, path, outer, { earlier: values }))
        values.set(name, value);
    }
    return lookup;
  }

  /** Loads a file's YAML documents. Included documents come before the document that includes them. */
  #load(file: string, scope: ComposeScope, chain: readonly string[]): FieldDefinition[] {
    this.files.add(file);
    return DocumentNode.allIn(this.input, file, true).flatMap((value) => {
      const includes = new ComposeField(this, [{ value, scope }]).get('include').items;
      const included = includes.flatMap((include) => this.#included(include, [...chain, file]));
      return [...included, { value, scope }];
    });
  }

  #included(include: ComposeField, chain: readonly string[]): FieldDefinition[] {
    const named = include.isMap ? include.get('path').items : [include];
    const paths = named.flatMap((field) => this.#fileOf(field, 'include') ?? []);
    if (paths.length === 0) return [];
    if (paths.some((path) => chain.includes(path))) {
      this.input.report('import/syntax', { why: 'it includes itself' }, include.at());
      return [];
    }

    const directory = include.get('project_directory');
    const base = directory.exists ? directory.path : dirname(paths[0]!);
    const envFiles = include.get('env_file').exists
      ? include.get('env_file').items.flatMap((field) => this.#fileOf(field, 'env_file') ?? [])
      : [resolve(base, '.env')];
    const lookup = this.#withEnvFiles(include.scope.lookup, envFiles);
    return paths.flatMap((path) => this.#load(path, { directory: base, lookup }, chain));
  }

  /** Resolves `extends`: returns the inherited definitions, base first, and then this one. `chain` detects cycles. */
  #extended(definition: FieldDefinition, chain: readonly string[]): FieldDefinition[] {
    const base = new ComposeField(this, [definition]).get('extends');
    const name = base.text ?? base.get('service').text;
    if (name === undefined) return [definition];

    const isElsewhere = base.get('file').exists;
    const file = isElsewhere ? this.#fileOf(base.get('file'), 'extends') : definition.value.file;
    if (file === undefined) return [definition];

    this.files.add(file);
    const scope = isElsewhere
      ? { ...definition.scope, directory: dirname(file) }
      : definition.scope;
    const roots = DocumentNode.allIn(this.input, file, true).map((value) => ({ value, scope }));
    const baseService = servicesOf(new ComposeField(this, roots)).get(name);
    const id = `${file} ${name}`;
    if (!baseService.isMap || chain.includes(id)) {
      this.input.report('import/unknown-service', { name }, base.at());
      return [definition];
    }

    return [
      ...baseService.definitions.flatMap((inherited) => this.#extended(inherited, [...chain, id])),
      definition,
    ];
  }

  #fileOf(named: ComposeField, field: string): string | undefined {
    if (DISK_FILES.kindOf(named.path) === 'file') return named.path;
    this.isIncomplete = true;
    const path = named.text ?? '';
    const code = REMOTE.test(path) ? 'import/remote-file' : 'import/missing-file';
    return this.input.report(code, { field, path }, named.at());
  }
}

/** Returns the `services` map, or the root for version 1 of the format, which has no such key. */
function servicesOf(root: ComposeField): ComposeField {
  const isFirstVersion = root.definitions.every(
    ({ value }) => !value.has('services') && !value.has('include') && !value.has('version'),
  );
  return isFirstVersion ? root : root.get('services');
}
