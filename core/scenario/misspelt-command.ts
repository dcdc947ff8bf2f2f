/** Suggests the intended command for a misspelt command name. */

import { msg, type Text } from '../base/errors/message.ts';
import type { WarningCode } from '../base/errors/warnings.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import { nearestStrictly } from '../plugin/values/names.ts';
import { warning } from '../plugin/values/problem.ts';
import type { Problem } from '../plugin/values/source.ts';
import { allSteps } from './model.ts';
import type { LoadedScenario } from './scenario-loader.ts';

const CODE = 'run/unknown-command' satisfies WarningCode;
/** Captures the first command's name, after any `sudo [-u USER]`. Skips paths, and names of under five characters. */
const FIRST_WORD = /^\s*(?:sudo\s+(?:-u\s+\S+\s+)?)?([A-Za-z][\w.-]{4,})(?=\s|$)/;

/** Shell built-ins, so that `export` is not taken for a misspelt `expr`. */
const SHELL_WORDS = new Set(
  'alias break command continue declare export local readonly return shift source typeset ulimit umask unalias unset until while'.split(
    ' ',
  ),
);

/** Warns about names that resemble a known command. Ignores other unknown names, which may be the user's scripts. */
export function misspeltCommands({ model, cluster }: LoadedScenario): Problem[] {
  if (cluster.without.has(CODE)) return [];
  const commands = allSteps(model.timeline).filter((step) => step.verb === 'run');
  return commands.flatMap(({ at, text, result }) => {
    const word = FIRST_WORD.exec(text)?.[1];
    if (!word || result.exit !== undefined) return [];

    const meant = suggestCommand(word, cluster.registry);
    if (!meant) return [];
    return [warning(CODE, { command: word }, at, `did you mean \`${meant}\`?`)];
  });
}

/** Suggests a fix if this output shows that a command or service was not found. */
export function hintForNotFound(output = '', registry: Registry): Text | undefined {
  const word = /(\S+): command not found/.exec(output)?.[1];
  const meant = word ? suggestCommand(word, registry) : commandOfService(output, registry);
  return meant ? msg`[failure-write] Use \`${meant}\` instead.` : undefined;
}

/** For a failed `systemctl start hadoop-hdfs-namenode`, returns the command that starts the role in the simulation. */
function commandOfService(output: string, registry: Registry): string | undefined {
  const unitError = /Failed to (start|stop|restart) (\S+): Unit/.exec(output);
  if (!unitError) return undefined;

  const [, action = '', unit = ''] = unitError;
  const words = unit
    .replace(/\.service$/, '')
    .toLowerCase()
    .split(/[-_@]/);

  for (const [role, { definition }] of registry.roles) {
    const names = [role.toLowerCase(), ...(definition.aliases ?? [])];
    if (!names.some((name) => words.includes(name))) continue;
    const start = definition.startedWith;
    const stop = start?.replace(/\bstart\b/, 'stop');
    return { start, stop, restart: `${stop}; ${start}` }[action];
  }
  return undefined;
}

function suggestCommand(word: string, registry: Registry): string | undefined {
  const isKnown = SHELL_WORDS.has(word) || registry.commands.has(word);
  return isKnown ? undefined : nearestStrictly(word, registry.commands.keys());
}
