/** Reads the keys of a program that runs from a container image. */

import { posix, resolve } from 'node:path';
import { msg } from '../../base/errors/message.ts';
import type {
  ContainerSettings,
  ImagePlan,
  VolumePlan,
} from '../../plugin/declarations/containers.ts';
import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapNode, ScalarNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import type { ComposedImage } from '../compose.ts';
import { isImageName, savedImagePath } from '../image-references.ts';
import type { Sources } from '../load/sources.ts';
import { splitCommand } from './command-words.ts';
import { mayBeIsolated } from './isolated-network.ts';
import { scalarsIn } from './program-types.ts';
import { entryOf } from './shape.ts';

/** `TARGET`, `tmpfs:TARGET`, `SOURCE:TARGET` or `SOURCE:TARGET:ro`. */
const VOLUME = /^(?:(tmpfs|[./][^:]*):)?(\/[^:]+)(:ro)?$/;
/** These describe a process on the machine. */
const KEYS_WITHOUT_IMAGE = {
  cwd: msg`[use-workdir] \`workdir\` sets the working directory in an image`,
  version: msg`[id-is-recorded] remove \`version\`: a run records the id of the image`,
};

const CONTAINER_OPTIONS = {
  entrypoint: t.text({
    about: "with `image`: replaces the image's entrypoint, and discards its command",
    optional: true,
  }),
  user: t.text({ about: 'with `image`: `USER` or `USER:GROUP`', optional: true }),
  workdir: t.text({ about: 'with `image`: the working directory inside it', optional: true }),
  'env-file': t.list(t.text(), {
    about: 'with `image`: files of variables, relative to this file',
    optional: true,
  }),
  volumes: t.list(t.text(), {
    about:
      'with `image`: more paths, as `/PATH`, `tmpfs:/PATH`, `./SOURCE:/PATH` or `./SOURCE:/PATH:ro`',
    optional: true,
  }),
};

export const IMAGE_OPTIONS = {
  image: t.text({
    about: 'the container image of a real process: an archive, an OCI layout or a name',
    optional: true,
  }),
  dotenv: t.text({
    about: 'with `image`: a file with the values of `${{ dotenv.NAME }}`, relative to this file',
    optional: true,
  }),
  ...CONTAINER_OPTIONS,
};

export const HOST_OPTIONS = {
  command: t.text({ about: 'with `image`: the command on this host', optional: true }),
  ...CONTAINER_OPTIONS,
};

export const IMAGE_KEYS = Object.keys(IMAGE_OPTIONS) as (keyof typeof IMAGE_OPTIONS)[];
export const HOST_KEYS = Object.keys(HOST_OPTIONS) as (keyof typeof HOST_OPTIONS)[];

interface Context extends ProblemSink {
  readonly sources: Sources;
  readonly cluster: MapNode;
}

export function readImage(
  program: MapNode,
  context: Context,
  composed: ComposedImage | undefined,
): ImagePlan | undefined {
  const [node] = textsUnder(program, 'image');
  if (!node) return undefined;

  if (!mayBeIsolated(context.cluster))
    report(context, 'cluster/image-without-isolation', {}, node.at);
  for (const [key, hint] of Object.entries(KEYS_WITHOUT_IMAGE)) {
    const entry = entryOf(program, key);
    const keys = `\`image\` and \`${key}\``;
    if (entry) report(context, 'language/both', { keys }, entry.keyAt, hint);
  }

  const { sources } = context;
  const directory = sources.directoryOf(node.at.file);
  const isName = composed !== undefined || isImageName(node.text, directory, sources.files);
  const path = isName
    ? resolve(directory, savedImagePath(node.text))
    : findSource('image', node, context);

  const [dotenv] = textsUnder(program, 'dotenv');
  const poll = entryOf(program, 'poll')?.value;
  const hosts = hostSettings(program).map(([host, map]) => [host, readSettings(map, context)]);

  return {
    reference: node.text,
    isName,
    path,
    dotenv: dotenv && findSource('dotenv', dotenv, context),
    pollCommand: poll?.kind === 'map' ? readWords(poll, 'command', context) : undefined,
    hosts: Object.fromEntries(hosts),
    ...readSettings(program, context),
    ...composed,
  };
}

export function rejectKeysOfImages(program: MapNode, reporter: ProblemSink): void {
  const hostEntries = hostSettings(program).flatMap(([, { entries }]) => entries);
  const misplaced = [
    ...program.entries.filter(({ key }) => Object.hasOwn(IMAGE_OPTIONS, key)),
    ...hostEntries.filter(({ key }) => Object.hasOwn(HOST_OPTIONS, key)),
  ];
  for (const { key, keyAt } of misplaced)
    report(reporter, 'language/needs', { key, other: '`image`' }, keyAt);
}

function hostSettings(program: MapNode): (readonly [host: string, settings: MapNode])[] {
  const hosts = entryOf(program, 'hosts')?.value;
  const entries = hosts?.kind === 'map' ? hosts.entries : [];
  return entries.flatMap(({ key, value }) => (value.kind === 'map' ? [[key, value] as const] : []));
}

function readSettings(map: MapNode, context: Context): ContainerSettings {
  return {
    entrypoint: readWords(map, 'entrypoint', context),
    command: readWords(map, 'command', context),
    user: textsUnder(map, 'user')[0]?.text,
    workdir: textsUnder(map, 'workdir')[0]?.text,
    envFiles: textsUnder(map, 'env-file').map((node) => findSource('env-file', node, context)),
    volumes: textsUnder(map, 'volumes').flatMap((node) => readVolume(node, context) ?? []),
  };
}

function readWords(map: MapNode, key: string, reporter: ProblemSink): string[] | undefined {
  const [node] = textsUnder(map, key);
  if (!node) return undefined;

  const split = splitCommand(node.text);
  if ('words' in split) return split.words;
  return report(reporter, 'cluster/needs-shell', { text: split.shellSyntax }, node.at);
}

function readVolume(node: ScalarNode, context: Context): VolumePlan | undefined {
  const [, source, path = '/', readOnly] = VOLUME.exec(node.text) ?? [];
  const target = posix.resolve(path);
  const isInMemory = source === 'tmpfs';
  if (target === '/' || (readOnly && (!source || isInMemory))) {
    const wanted = msg`[volume-forms] \`/PATH\`, \`tmpfs:/PATH\`, \`./SOURCE:/PATH\` or \`./SOURCE:/PATH:ro\``;
    const facts = { what: '`volumes`', wanted, got: `\`${node.text}\`` };
    return report(context, 'language/wrong-shape', facts, node.at);
  }

  if (source === undefined) return { target };
  if (isInMemory) return { target, isInMemory };
  const found = findSource('volumes', { ...node, text: source }, context);
  return { target, source: found, isReadOnly: readOnly !== undefined };
}

/** Returns the absolute path, even after reporting that it does not exist. */
function findSource(key: string, { text, at }: ScalarNode, context: Context): string {
  const { sources } = context;
  const path = resolve(sources.directoryOf(at.file), text);
  if (!sources.files.kindOf(path))
    report(context, 'cluster/no-such-source', { key, path: text }, at);
  return path;
}

function textsUnder(map: MapNode, key: string): ScalarNode[] {
  return scalarsIn(entryOf(map, key)?.value);
}
