/** A project of Docker Compose as `docker compose config` shows it: included, extended, merged and interpolated. */

import { basename, dirname, resolve } from 'node:path';
import type { Span } from '../../../core/plugin/values/source.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { interpolate, readEnvFile, type VariableLookup } from './env-file.ts';

/** Matches a `${` that starts neither `${NAME}` nor a form with an operator, such as `${NAME:-x}`. */
const INVALID_VARIABLE = /\$\{(?![A-Za-z_]\w*(:?[-?+].*)?\}).*/s;
const REMOTE = /^([a-z]+:\/\/|git@)/;

/** The context in which paths and variables of a file are resolved. An included file has its own. */
export interface ComposeScope {
  /** The folder that relative paths are resolved against. */
  readonly directory: string;
  readonly lookup: VariableLookup;
}

export interface FieldDefinition {
  readonly value: DocumentNode;
  readonly scope: ComposeScope;
}

/** A key path in the project, with its definitions from all files. Later ones override earlier ones. */
export class ComposeField {
  constructor(
    private readonly model: ComposeModel,
    readonly definitions: readonly FieldDefinition[],
  ) {}

  get(key: string, ...more: readonly string[]): ComposeField {
    let kept: FieldDefinition[] = [];
    for (const { value: parent, scope } of this.definitions) {
      if (!parent.has(key)) continue;
      const value = parent.get(key);
      if (value.tag === '!reset' || value.tag === '!override') kept = [];
      if (value.tag !== '!reset') kept.push({ value, scope });
    }
    const field = new ComposeField(this.model, kept);
    return more.reduce((parent, step) => parent.get(step), field);
  }

  /** The last definition, for fields that Compose replaces instead of merging. */
  get last(): ComposeField {
    return new ComposeField(this.model, this.definitions.slice(-1));
  }

  /** One field for each definition, unmerged. */
  get each(): ComposeField[] {
    return this.definitions.map((definition) => new ComposeField(this.model, [definition]));
  }

  get exists(): boolean {
    return this.definitions.at(-1)?.value.exists ?? false;
  }

  get isMap(): boolean {
    return this.definitions.at(-1)?.value.isMap ?? false;
  }

  /** The items of all definitions. */
  get items(): ComposeField[] {
    return this.definitions.flatMap(({ value, scope }) =>
      value.items.map((item) => new ComposeField(this.model, [{ value: item, scope }])),
    );
  }

  get texts(): string[] {
    return this.items.flatMap(({ text }) => text ?? []);
  }

  get entries(): [key: string, field: ComposeField][] {
    const keys = this.definitions.flatMap(({ value }) => value.entries.map(([key]) => key));
    return [...new Set(keys)]
      .map((key): [string, ComposeField] => [key, this.get(key)])
      .filter(([, field]) => field.definitions.length > 0);
  }

  /** The interpolated value. Reading it reports invalid or missing required variables, and adds to `model.unset`. */
  get text(): string | undefined {
    const { value, scope } = this.definitions.at(-1) ?? {};
    if (value?.text === undefined || !scope) return undefined;
    const { input, unset } = this.model;
    const invalid = INVALID_VARIABLE.exec(value.text.replaceAll('$$', ''));
    if (invalid) input.report('import/bad-variable', {}, value.at());
    return interpolate(value.text, scope.lookup, (name, isRequired) => {
      if (isRequired) input.report('import/unset-variable', { name }, value.at());
      else unset.add(name);
    });
  }

  /** Like `text`, for a field that an import can do without. It reports nothing. */
  get optionalText(): string | undefined {
    const { value, scope } = this.definitions.at(-1) ?? {};
    if (value?.text === undefined || !scope) return undefined;
    return interpolate(value.text, scope.lookup, () => {});
  }

  get scope(): ComposeScope {
    return this.definitions.at(-1)!.scope;
  }

  get path(): string {
    return resolve(this.scope.directory, this.text ?? '');
  }

  at(): Span {
    return this.definitions.at(-1)!.value.at();
  }

  keyAt(): Span {
    return this.definitions.at(-1)!.value.keyAt();
  }
}

export class ComposeModel {
  readonly name: string;
  readonly root: ComposeField;
  /** All services, including those of inactive profiles. */
  readonly services = new Map<string, ComposeField>();
  readonly profiles: readonly string[];
  /** All Compose files that were read. */
  readonly files = new Set<string>();
  /** The files of variables that it reads. */
  readonly envFiles = new Set<string>();
  /** Variables that were used, and have no value. */
  readonly unset = new Set<string>();
  /** True if a missing file may define more services. */
  isIncomplete = false;

  /**
   * @param workingDirectory the working directory of `docker compose`
   * @param shellVariables these override the variables of .env
   */
  constructor(
    readonly input: ImportInput,
    files: readonly string[],
    workingDirectory: string,
    private readonly shellVariables: ReadonlyMap<string, string> = new Map(),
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

  /** Ignores the environment of this process, so that the same files give the same cluster everywhere. */
  #environment(directory: string, workingDirectory: string): VariableLookup {
    const shell: VariableLookup = (name) =>
      name === 'PWD' ? workingDirectory : this.shellVariables.get(name);
    return this.#withEnvFiles(shell, [
      resolve(directory, '.env'),
      resolve(workingDirectory, '.env'),
    ]);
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
    const lookup: VariableLookup = (name) => outer(name) ?? values.get(name);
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
