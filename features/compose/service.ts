/** A service of a Compose project. The files in keys/ read its larger parts. project.ts says why all are getters. */

import type {
  Port,
  PortMapping,
  ProcessSettings,
} from '../../core/plugin/declarations/containers.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { ComposeField } from './fields/field.ts';
import type { ComposeModel } from './fields/model.ts';
import { Build, requireImage } from './keys/build.ts';
import { argvOf, hookCommands, isCommandCut } from './keys/command.ts';
import { type Dependency, readDependencies } from './keys/dependencies.ts';
import {
  type EnvFile,
  envFilesOf,
  readAllVariables,
  readEnvironment,
  setterIn,
} from './keys/environment.ts';
import { Healthcheck } from './keys/healthcheck.ts';
import { keysOf, reportInvalidValues, type ServiceKey, type WrittenKey } from './keys/known.ts';
import { Grant, readTmpfs, readVolumesFrom, Volume } from './keys/mounts.ts';
import { ServiceNetworks } from './keys/networks.ts';
import { readPortMappings, readPorts } from './keys/ports.ts';
import { readConfinements, readExtraCapabilities, readProcessSettings } from './keys/process.ts';
import { type RestartPolicy, readRestartPolicy, readStopGraceMs } from './keys/restart.ts';
import type { Variable } from './variables.ts';

export class ComposeService {
  readonly healthcheck: Healthcheck;
  readonly networks: ServiceNetworks;
  readonly #field: ComposeField;
  readonly #model: ComposeModel;

  constructor(
    readonly name: string,
    field: ComposeField,
    model: ComposeModel,
  ) {
    this.#field = field;
    this.#model = model;
    this.healthcheck = new Healthcheck(field.get('healthcheck'));
    this.networks = new ServiceNetworks(name, field, model);
  }

  /** False if something else than a map stands under its name. */
  get isWellFormed(): boolean {
    return this.#field.isMap;
  }

  get nameAt(): Span {
    return this.#field.keyAt();
  }

  get bodyAt(): Span {
    return this.#field.at();
  }

  has(key: ServiceKey): boolean {
    return this.#field.get(key).exists;
  }

  get keys(): WrittenKey[] {
    return keysOf(this.#field);
  }

  /** The service must have this key. */
  key(name: ServiceKey): WrittenKey {
    return this.keys.find((key) => key.name === name)!;
  }

  /** Except `replicas`. */
  get deployKeys(): WrittenKey[] {
    return keysOf(this.#field.get('deploy'), 'deploy.').filter(
      ({ name }) => name !== 'deploy.replicas',
    );
  }

  reportInvalidValues(): void {
    reportInvalidValues(this.#field, this.#model.input);
  }

  /** Whether `COMPOSE_PROFILES` enables it. */
  get isActive(): boolean {
    const { texts } = this.#field.get('profiles');
    const isNamed = (profile: string) => profile === '*' || texts.includes(profile);
    return texts.length === 0 || this.#model.profiles.some(isNamed);
  }

  get replicas(): number {
    return Number(this.#field.get('deploy', 'replicas').text ?? this.#field.get('scale').text ?? 1);
  }

  /** Whether every node of a swarm runs it. */
  get isGlobal(): boolean {
    return this.#field.get('deploy', 'mode').text === 'global';
  }

  get containerName(): string | undefined {
    return this.#field.get('container_name').text;
  }

  /** The name that Compose gives a replica's container. Compose v1 joined the parts with `_`. */
  generatedName(replica: number, separator = '-'): string {
    return [this.#model.name, this.name, replica].join(separator);
  }

  get image(): string | undefined {
    return this.#field.get('image').text;
  }

  /** The image that would be started. Reports a problem if that is unknown. */
  requireImage(): string {
    return requireImage(this.name, this.#field, this.#model);
  }

  get build(): Build | undefined {
    return this.has('build') ? new Build(this.#field) : undefined;
  }

  get entrypoint(): string[] | undefined {
    return this.has('entrypoint') ? argvOf(this.#field.get('entrypoint')) : undefined;
  }

  get command(): string[] | undefined {
    return this.has('command') ? argvOf(this.#field.get('command')) : undefined;
  }

  /** Whether Compose drops the end of its entry point or command. */
  get isCommandCut(): boolean {
    return isCommandCut(this.#field);
  }

  hookCommands(key: 'pre_start' | 'post_start'): string[] {
    return hookCommands(this.#field.get(key));
  }

  get user(): string | undefined {
    return this.#field.get('user').text || undefined;
  }

  get workingDirectory(): string | undefined {
    return this.#field.get('working_dir').text || undefined;
  }

  /** A variable that names no value, and has none in the project, is undefined. */
  get environment(): Map<string, Variable | undefined> {
    return readEnvironment(this.#field);
  }

  get envFiles(): EnvFile[] {
    return envFilesOf(this.#field);
  }

  /** The variables of `env_file` and `environment` together, and the required files that are missing. */
  readAllVariables(): ReturnType<typeof readAllVariables> {
    return readAllVariables(this.#field, this.#model);
  }

  /** Edits `environment` in the file that overrides all others. */
  get setVariable(): Variable['set'] {
    return setterIn(this.#field.definitions.at(-1)!.value);
  }

  get volumes(): Volume[] {
    return this.#field.get('volumes').items.map((item) => new Volume(item, this.#model.root));
  }

  get volumesFrom(): ReturnType<typeof readVolumesFrom> {
    return readVolumesFrom(this.#field);
  }

  get tmpfs(): ReturnType<typeof readTmpfs> {
    return readTmpfs(this.#field);
  }

  grants(kind: Grant['kind']): Grant[] {
    return this.#field.get(kind).items.map((item) => new Grant(kind, item, this.#model.root));
  }

  get dependencies(): Dependency[] {
    return readDependencies(this.#field);
  }

  /** Whether it starts only once that service has exited with status 0. */
  awaitsCompletionOf(service: string): boolean {
    const condition = this.#field.get('depends_on', service, 'condition');
    return condition.text === 'service_completed_successfully';
  }

  /** The value of `restart`, which `deploy.restart_policy` overrides. */
  get restart(): string | undefined {
    return this.#field.get('restart').text;
  }

  /** Undefined if a container that exits stays down. */
  get restartPolicy(): RestartPolicy | undefined {
    return readRestartPolicy(this.#field);
  }

  get ports(): Port[] {
    return readPorts(this.#field, this.#model.input);
  }

  get portMappings(): PortMapping[] {
    return readPortMappings(this.#field, this.#model.input);
  }

  get process(): ProcessSettings {
    return readProcessSettings(this.#field);
  }

  /** Those of `cap_add` that Docker does not give anyway. */
  get extraCapabilities(): string[] {
    return readExtraCapabilities(this.#field);
  }

  /** The items of `security_opt` that confine the process. */
  get confinements(): string[] {
    return readConfinements(this.#field);
  }

  get platform(): string | undefined {
    return this.#field.get('platform').text;
  }

  get stopSignal(): string | undefined {
    return this.#field.get('stop_signal').text || undefined;
  }

  get stopGraceMs(): number {
    return readStopGraceMs(this.#field);
  }
}
