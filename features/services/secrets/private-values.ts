/**
 * A value from a file of variables or from a Compose secret is private because of where it stands, whatever its name.
 * So `SHOP_DB=Winter2026a` is masked, although nothing marks it as a password.
 */

import { compact, unique } from '../../../core/base/util/lists.ts';
import { MIN_SECRET_LENGTH, mayBeSecret } from '../../../core/base/util/secret-names.ts';
import { allContainerLayers } from '../../../core/plugin/declarations/containers.ts';
import { findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import type { ClusterModel, ScenarioModel } from '../../../core/scenario/model.ts';
import { imagePrograms } from '../../../core/scenario/real-members.ts';
import { isDistinctive } from '../../../report/redaction/find-secrets.ts';
import type { InputFile, RunInputs } from '../inputs/inputs.ts';
import {
  readEnvFiles,
  type Variables,
  variablesInFiles,
} from '../members/containers/variable-files.ts';

/** A number with or without a unit, a version or an IP address. A longer number is rather a code. */
const NUMBER = /^(\d{1,7}([a-z]{1,3}\b)?|v?\d{1,5}(\.\d{1,5}){1,3})$/i;
/** The usual names of stages, log levels, modes and roles, and time zones. */
const COMMON_VALUE = new RegExp(
  `^(${[
    'production|development|staging|testing|localhost|default|enabled|disabled',
    'verbose|notice|warning|critical|always|everysec|require|prefer|disable',
    'primary|secondary|master|replica|standby|leader|follower|worker|server|client|standalone',
    '(Africa|America|Asia|Australia|Etc|Europe|Pacific)/[a-z_]+',
  ].join('|')})$`,
  'i',
);
/** A part of a longer value that mixes letters and digits, such as a field of a JSON secret, or a key in a URL. */
const CODE = /(?=[\w+-]*\d)(?=[\w+-]*[a-z])[\w+-]{6,}/gi;
const SYSTEM_PATH = /^\/(bin|data|etc|home|mnt|opt|run|srv|tmp|usr|var)(\/[a-z._-]+)*\/?$/;
/** Captures the host of `db`, `db:5432` or `http://db:5432/`. */
const ADDRESS = /^(?:\w+:\/\/)?([\w.-]+)(?::\d{1,5})?\/?$/;

/** The variables of each of the run's files of variables. */
export function privateVariables(cluster: ClusterModel, { files }: RunInputs): Variables[] {
  const standAlone = files.filter(({ hasVariables, text }) => hasVariables && text !== undefined);
  return [
    ...variablesInFiles(cluster),
    ...standAlone.map(({ path }) => readEnvFiles([path], () => undefined)),
  ];
}

/** The values to mask: all that are not plainly harmless. A program may also print only a line or a part of one. */
export function privateValues(scenario: ScenarioModel, inputs: RunInputs): string[] {
  const { cluster } = scenario;
  const secretFiles = secretFilesOf(cluster, inputs.files);
  const variables = privateVariables(cluster, inputs).flatMap(Object.entries<string>);
  if (secretFiles.length + variables.length === 0) return [];

  const names = publicNames(cluster);
  const ownWords = new Set(JSON.stringify(scenario, withoutComposeValues).match(/[a-z]+/gi));
  const isPublic = (value: string) =>
    isHarmless(value, names) || (!isDistinctive(value) && ownWords.has(value));

  const values = [
    ...secretFiles.map(({ text = '' }) => text),
    ...variables.flatMap(([name, value]) =>
      SYSTEM_PATH.test(value) || (isPublic(value) && !mayBeSecret(name, '')) ? [] : value,
    ),
  ];
  const lines = values.flatMap((value) => value.split(/\r?\n/).map((line) => line.trim()));
  const parts = [
    ...lines.flatMap((line) => line.match(CODE) ?? []),
    ...splitWords(cluster, lines),
  ].filter((part) => !isPublic(part));
  return unique([...lines, ...parts]).filter(({ length }) => length >= MIN_SECRET_LENGTH);
}

/** The words of values that Compose has split into several arguments. */
function splitWords(cluster: ClusterModel, values: readonly string[]): string[] {
  const services = imagePrograms(cluster).flatMap(({ command }) =>
    Object.values(command.image.compose?.services ?? {}),
  );
  const args = services.flatMap(({ entrypoint = [], command = [] }) => [...entrypoint, ...command]);
  return values
    .flatMap((value) => (args.some((arg) => arg.includes(value)) ? [] : value.split(/[\s'"]+/)))
    .filter((word) => args.includes(word) && !word.startsWith('-'));
}

/** The settings of a Compose project have the values of its variables filled in. */
function withoutComposeValues(key: string, value: unknown): unknown {
  return key === 'compose' ? undefined : value;
}

/**
 * By the path of each file that a rerun must get from the user. Of a `dotenv` file, a run uses only the variables that
 * it refers to. Beside real variables, a secret file must be real too, since both may hold the same password.
 */
export function usedVariableNames(
  scenario: ScenarioModel,
  files: readonly InputFile[],
): Map<string, string[]> {
  const plans = imagePrograms(scenario.cluster).map(({ command }) => command.image);
  const envFiles = plans.flatMap(allContainerLayers).flatMap((layer) => layer.envFiles);

  const placeholders = findPlaceholders(JSON.stringify(scenario));
  const referred = new Set(placeholders.map(({ name, field }) => name === 'dotenv' && field));
  readEnvFiles(envFiles, (name) => void referred.add(name));
  const { variables = [], variableFiles: ofCompose = [] } = scenario.cluster.compose ?? {};
  for (const { name } of variables) referred.add(name);

  const namesIn = (path: string) => {
    const isListed = ofCompose.includes(path) || plans.some(({ dotenv }) => dotenv === path);
    const isDotenv = isListed && !envFiles.includes(path);
    const names = Object.keys(readEnvFiles([path], () => undefined));
    return isDotenv ? names.filter((name) => referred.has(name)) : names;
  };
  const variableFiles = files.filter(({ hasVariables }) => hasVariables);
  const secretFiles = variableFiles.length > 0 ? secretFilesOf(scenario.cluster, files) : [];
  return new Map([
    ...secretFiles.map(({ path }): [string, string[]] => [path, []]),
    ...variableFiles.map(({ path, text }): [string, string[]] => [path, text ? namesIn(path) : []]),
  ]);
}

function secretFilesOf({ secrets = [] }: ClusterModel, files: readonly InputFile[]): InputFile[] {
  return files.filter(({ path }) => secrets.some(({ file }) => file === path));
}

/** The names that the cluster file shows anyway, and that a Compose file may have built from variables. */
function publicNames(cluster: ClusterModel): string[] {
  const inImages = imagePrograms(cluster).flatMap(({ command: { image } }) => [
    image.reference,
    ...allContainerLayers(image).flatMap(({ user, workdir, volumes }) => [
      user,
      workdir,
      ...volumes.flatMap(({ source, target }) => [source, target]),
    ]),
  ]);
  const ofHosts = cluster.hosts.flatMap(({ name, aliases = [] }) => [name, ...aliases]);
  return compact([...ofHosts, ...inImages]);
}

function isHarmless(value: string, names: readonly string[]): boolean {
  const isPlain = (text: string) =>
    NUMBER.test(text) || COMMON_VALUE.test(text) || names.includes(text);
  const isPlainAddress = (text: string) => isPlain(ADDRESS.exec(text)?.[1] ?? text);
  return names.some((name) => name.includes(value)) || value.split(',').every(isPlainAddress);
}
