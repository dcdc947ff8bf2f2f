/** Reads the parts of a program that is a real process: its `command`, its `files` and their placeholders. */

import { isAbsolute, resolve } from 'node:path';
import { msg, type Text } from '../../base/errors/message.ts';
import type { CommandPlan } from '../../plugin/declarations/programs.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { findPlaceholders } from '../../plugin/values/placeholders.ts';
import {
  formatList,
  type ProblemSink,
  report,
  substringSpan,
} from '../../plugin/values/problem.ts';
import type { MapNode, ScalarNode, SourceNode } from '../../plugin/values/source.ts';
import { plainContext, type ReadContext, type Type } from '../../plugin/values/type.ts';
import type { ComposedImage } from '../compose.ts';
import type { Sources } from '../load/sources.ts';
import { mayBeIsolated } from './isolated-network.ts';
import { readImage } from './program-image.ts';
import { scalarsIn } from './program-types.ts';
import { entryOf } from './shape.ts';

const PLACEHOLDERS = ['zookeeper', 'port', 'dir', 'data', 'host'];
const KEYS_WITH_PLACEHOLDERS = ['command', 'entrypoint', 'args', 'env', 'files', 'hosts'];

/** The context in which to read the values of a program with a `command`. */
export function commandContext(reporter: ProblemSink, program: SourceNode): ReadContext {
  const hasDotenv = program.kind === 'map' && entryOf(program, 'dotenv');
  return {
    ...plainContext(reporter),
    bound: new Set(hasDotenv ? [...PLACEHOLDERS, 'dotenv'] : PLACEHOLDERS),
    absent: (name) => didYouMean(name, PLACEHOLDERS) ?? placeholdersHint(),
  };
}

/**
 * Parses a step's `args` or `env` for a real process. Both the step's variables and launch placeholders are allowed.
 */
export function readWithLaunchNames<T>(
  type: Type<T>,
  node: SourceNode,
  step: ReadContext,
): T | undefined {
  const launchPlaceholders = PLACEHOLDERS.filter((name) => !step.bound.has(name));
  for (const text of scalarsIn(node))
    checkPlaceholders(text, { isFilled: true }, step, launchPlaceholders);
  return type.read(node, {
    ...plainContext(step),
    bound: new Set([...step.bound, ...launchPlaceholders]),
    boundKind: (name) => step.boundKind?.(name),
  });
}

export function readCommand(
  program: MapNode,
  context: ProblemSink & { readonly sources: Sources; readonly cluster: MapNode },
  composed: ComposedImage | undefined,
): CommandPlan | undefined {
  const texts = KEYS_WITH_PLACEHOLDERS.flatMap((key) => scalarsIn(entryOf(program, key)?.value));
  const polled = scalarsIn(entryOf(program, 'poll')?.value);
  for (const text of [...texts, ...polled]) checkPlaceholders(text, { isFilled: true }, context);

  const patterns = ['states', 'exclusive'].flatMap((key) =>
    scalarsIn(entryOf(program, key)?.value),
  );
  for (const pattern of patterns) checkPlaceholders(pattern, { isFilled: false }, context);

  const http = entryOf(program, 'http');
  const hasPort = texts
    .flatMap(({ text }) => findPlaceholders(text))
    .some(({ name, field }) => name === 'port' && field === undefined);
  if (http && !hasPort && !mayBeIsolated(context.cluster))
    report(context, 'cluster/http-without-port', {}, http.keyAt);

  const files = readFiles(entryOf(program, 'files')?.value, context);
  const imageNode = entryOf(program, 'image')?.value;
  if (imageNode) {
    const { at } = imageNode;
    const [line] = scalarsIn(entryOf(program, 'command')?.value);
    const image = readImage(program, context, composed);
    return { line: line?.text ?? '', image, cwd: context.sources.directoryOf(at.file), files, at };
  }

  const commandNode = entryOf(program, 'command')!.value;
  if (commandNode.kind !== 'scalar') return undefined;

  const [cwdNode] = scalarsIn(entryOf(program, 'cwd')?.value);
  const cwd = resolve(
    context.sources.directoryOf((cwdNode ?? commandNode).at.file),
    cwdNode?.text ?? '',
  );
  if (cwdNode && context.sources.files.kindOf(cwd) !== 'directory')
    report(context, 'cluster/no-such-cwd', { path: cwdNode.text }, cwdNode.at);
  return { line: commandNode.text, cwd, files, at: commandNode.at };
}

function readFiles(files: SourceNode | undefined, reporter: ProblemSink): CommandPlan['files'] {
  const entries = files?.kind === 'map' ? files.entries : [];
  for (const { key: path, keyAt } of entries) {
    if (isAbsolute(path) || path.split('/').includes('..'))
      report(reporter, 'cluster/file-outside-dir', { path }, keyAt);
  }
  return Object.fromEntries(
    entries.flatMap(({ key, value }) => (value.kind === 'scalar' ? [[key, value.text]] : [])),
  );
}

/**
 * Reports misused launch placeholders: a field on any name but `port` and `dotenv`, or any use in a value that is not expanded at
 * launch (`isFilled`). Unknown names are reported when the value is parsed.
 */
function checkPlaceholders(
  node: ScalarNode,
  { isFilled }: { readonly isFilled: boolean },
  reporter: ProblemSink,
  names = [...PLACEHOLDERS, 'dotenv'],
): void {
  for (const { name, field, start, end } of findPlaceholders(node.text)) {
    const hasRightForm = name === 'port' || (name === 'dotenv') === (field !== undefined);
    const isValid = isFilled && hasRightForm;
    if (isValid || !names.includes(name)) continue;
    const at = substringSpan(node, start, end - start);
    const written = node.text.slice(start, end);
    report(reporter, 'language/unknown-value', { written }, at, placeholdersHint());
  }
}

function placeholdersHint(): Text {
  const names = formatList([...PLACEHOLDERS, 'port.NAME']);
  return msg`[command-placeholders] \`command\`, \`args\`, \`env\`, \`files\` and \`poll\` can use ${names}`;
}
