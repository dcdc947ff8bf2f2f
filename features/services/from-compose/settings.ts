/** Writes the settings of services as the keys of a program. */

import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { isSameJson } from '../../../core/base/util/records.ts';
import type { VolumePlan } from '../../../core/plugin/declarations/programs.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import { savedImagePath } from '../../../core/scenario/image-references.ts';
import type { ConvertedService } from './service.ts';

export type Plain = Readonly<Record<string, unknown>>;

const PLAIN_WORD = /^([\w@%+=:,./-]|\$\{\{ ?[\w.]+ ?\}\})+$/;

export interface Places {
  /** The directory of the new project. */
  readonly into: string;
  /** Compose's .env, which need not exist. */
  readonly dotenv: string;
}

/** The inverse of `splitCommand`. */
export function joinCommand(words: readonly string[]): string {
  const quoted = (word: string) => {
    if (PLAIN_WORD.test(word)) return word;
    return word.includes("'") && !/["$`\\]/.test(word) ? `"${word}"` : singleQuoted(word);
  };
  return words.map(quoted).join(' ');
}

/** Adds the keys that say where a program's image and secrets are. */
export function inImage(image: string, keys: Plain, places: Places): Plain {
  const { into, dotenv } = places;
  const saved = join(dirname(dotenv), savedImagePath(image));
  const isSavedElsewhere = existsSync(saved) && dirname(dotenv) !== into;

  // An `env-file` may refer to the variables of .env.
  const needsDotenv = existsSync(dotenv) && /\$\{\{dotenv\.|"env-file"/.test(JSON.stringify(keys));
  return {
    image: isSavedElsewhere ? pathFrom(into, saved) : image,
    ...(needsDotenv && { dotenv: pathFrom(into, dotenv) }),
    ...keys,
  };
}

/** What all services share becomes a key of the program, and the rest goes under `hosts`. */
export function settingsOf(services: readonly ConvertedService[], { into }: Places): Plain {
  const all = services.map((service) => keysOf(service, into));
  const { env, volumes, ...others } = all[0]!;
  const shared = {
    ...keep(others, (key, value) => all.every((keys) => isSameJson((keys as Plain)[key], value))),
    env: keep(env, (name, value) => all.every((keys) => keys.env[name] === value)),
    volumes: volumes.filter((volume) => all.every((keys) => keys.volumes.includes(volume))),
  };

  const hosts = services.flatMap((service, at) => {
    const keys = all[at]!;
    const own = withoutEmpty({
      ...keep(keys, (key) => !(key in shared)),
      env: keep(keys.env, (name) => !(name in shared.env)),
      volumes: keys.volumes.filter((volume) => !shared.volumes.includes(volume)),
    });
    return Object.keys(own).length > 0 ? service.hosts.map(({ name }) => [name, own]) : [];
  });
  return withoutEmpty({ ...shared, hosts: Object.fromEntries(hosts) });
}

function keysOf(service: ConvertedService, into: string) {
  const { entrypoint, command, user, workdir, env, envFiles, volumes } = service;
  return {
    entrypoint: entrypoint && joinCommand(entrypoint),
    command: command && joinCommand(command),
    user,
    workdir,
    'env-file': unique(envFiles).map((path) => pathFrom(into, path)),
    env,
    volumes: volumes.map((volume) => formatVolume(volume, into)),
  };
}

function formatVolume(
  { source, target, isReadOnly, isInMemory }: VolumePlan,
  into: string,
): string {
  if (isInMemory) return `tmpfs:${target}`;
  return compact([source && pathFrom(into, source), target, isReadOnly && 'ro']).join(':');
}

export function formatMillis(ms: number): string {
  return formatDuration(Math.round(ms * 1_000));
}

export function pathFrom(directory: string, path: string): string {
  const relativePath = relative(directory, path);
  return relativePath.split('/')[0] === '..' ? relativePath : `./${relativePath}`;
}

function keep<T>(record: Readonly<Record<string, T>>, test: (key: string, value: T) => boolean) {
  return Object.fromEntries(Object.entries(record).filter(([key, value]) => test(key, value)));
}

/** An empty string stays, since `entrypoint: ''` has a meaning. */
export function withoutEmpty(keys: Plain): Plain {
  return keep(keys, (_, value) =>
    typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : value !== undefined,
  );
}
