/** Reads the entry point, the default command and the volumes of an image from its Dockerfile. */

import { plainScript } from '../../placeholders.ts';
import type { BuiltVolumes } from '../../reading.ts';
import type { Argv } from '../container-command.ts';

export interface ImageCommand {
  readonly entrypoint: Argv;
  readonly command: Argv;
}

const STAGE_START = /^[ \t]*FROM[ \t]+(?:--\S+[ \t]+)*/im;
const BASE_AND_NAME = /^(\S+)(?:[ \t]+as[ \t]+(\S+))?/;
const INSTRUCTION = /^[ \t]*(ARG|ENV|VOLUME)[ \t]+(.*)/gim;
const ASSIGNMENT = /(\w+)=("[^"]*"|'[^']*'|\S*)/g;
/** `ENV NAME VALUE` */
const OLD_ASSIGNMENT = /^(\w+)[ \t]+([^=\s]+)\s*$/;
const REFERENCE = /\$(?:\{(\w+)(?::-([^}]*))?\}|(\w+))/g;
const NO_COMMAND: ImageCommand = { entrypoint: [], command: [] };

/** Reads the stage `target`, or else the last one. What a base image from a registry defines is unknown. */
export function readImageCommand(dockerfile: string, target?: string): ImageCommand {
  const stages = new Map<string, ImageCommand>();
  let stage = NO_COMMAND;
  for (const text of plainScript(dockerfile).split(STAGE_START).slice(1)) {
    const [, baseName = '', name] = BASE_AND_NAME.exec(text.toLowerCase()) ?? [];
    const entrypoint = lastInstruction('ENTRYPOINT', text);
    // A new entry point discards the inherited command.
    const base = entrypoint ? { entrypoint, command: [] } : (stages.get(baseName) ?? NO_COMMAND);

    stage = { ...base, command: lastInstruction('CMD', text) ?? base.command };
    if (name !== undefined) stages.set(name, stage);
  }

  return target === undefined ? stage : (stages.get(target.toLowerCase()) ?? NO_COMMAND);
}

interface Stage extends BuiltVolumes {
  readonly variables: ReadonlyMap<string, string>;
}

/** Reads the stage `target`, or else the last one. A variable without a value stays in the path. */
export function readImageVolumes(
  dockerfile: string,
  target: string | undefined,
  buildArguments: Stage['variables'],
): BuiltVolumes | undefined {
  const [preamble = '', ...stageTexts] = plainScript(dockerfile).split(STAGE_START);
  const empty: Stage = { base: '', paths: [], variables: new Map() };
  const { variables: globals } = readStage(preamble, empty, buildArguments);

  const stages = new Map<string, Stage>();
  let stage: Stage | undefined;
  for (const text of stageTexts) {
    const [, baseName = '', name] = BASE_AND_NAME.exec(expand(text, globals).toLowerCase()) ?? [];
    stage = readStage(
      text,
      stages.get(baseName) ?? { base: baseName, paths: [], variables: globals },
      buildArguments,
    );
    if (name !== undefined) stages.set(name, stage);
  }

  return target === undefined ? stage : stages.get(target.toLowerCase());
}

function readStage(text: string, inherited: Stage, buildArguments: Stage['variables']): Stage {
  const variables = new Map(inherited.variables);
  const paths = [...inherited.paths];
  for (const [, keyword = '', written = ''] of text.matchAll(INSTRUCTION)) {
    const rest = expand(written, variables).trim();
    if (keyword.toUpperCase() === 'VOLUME') {
      paths.push(...(parseExecForm(rest) ?? rest.split(/\s+/).map(unquoted)));
      continue;
    }

    const assignments = rest.replace(OLD_ASSIGNMENT, '$1=$2').matchAll(ASSIGNMENT);
    for (const [, name = '', value = ''] of assignments) variables.set(name, unquoted(value));

    const argumentNames = keyword.toUpperCase() === 'ARG' ? rest.split(/=\S*\s*|\s+/) : [];
    for (const [name, value] of buildArguments)
      if (argumentNames.includes(name)) variables.set(name, value);
  }
  return { base: inherited.base, paths, variables };
}

function expand(text: string, variables: Stage['variables']): string {
  return text.replace(
    REFERENCE,
    (reference, braced, fallback, plain) => variables.get(braced ?? plain) ?? fallback ?? reference,
  );
}

function unquoted(word: string): string {
  return word.replace(/^(["'])(.*)\1$/, '$2');
}

/** A JSON array of strings is the exec form. Docker passes any other text to a shell. */
function lastInstruction(keyword: string, stage: string): Argv | undefined {
  const instructions = stage.matchAll(new RegExp(`^[ \\t]*${keyword}[ \\t]+(.*)`, 'gim'));
  const text = [...instructions].at(-1)?.[1];
  return text === undefined ? undefined : (parseExecForm(text) ?? ['/bin/sh', '-c', text]);
}

function parseExecForm(text: string): Argv | undefined {
  try {
    const words: unknown = JSON.parse(text);
    const isArgv = Array.isArray(words) && words.every((word) => typeof word === 'string');
    return isArgv ? words : undefined;
  } catch {
    return undefined;
  }
}
