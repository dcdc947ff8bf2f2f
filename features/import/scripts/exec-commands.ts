/** Finds the daemons that the scripts beside a project start in running containers, with `docker exec` or the like. */

import { basename, resolve } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { stated } from '../../../core/plugin/declarations/assumption.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { isScriptName, plainScript } from '../placeholders.ts';
import type { SourceContents, SourceHost } from '../reading.ts';
import { startedBy } from '../sources/container.ts';
import type { PluginCatalog } from '../systems.ts';
import { IN_CONTAINER } from './edits.ts';
import { assume } from './wordings.ts';

/** A `docker exec` that starts a line or follows `; do`. Captures the container and the rest of the line. */
const EXEC = new RegExp(String.raw`(?:^|; *do )[ \t@]*(?:sudo +)?${IN_CONTAINER}(.*)`, 'gm');

interface StartedDaemon {
  readonly script: string;
  readonly container: string;
  readonly role: string;
}

/** Adds only roles that no container starts itself. For other roles, `docker exec` is a restart or a repair. */
export function withExecutedDaemons(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): SourceContents {
  const { machines = [], documents = [], assumptions = [] } = reading;
  // Only hosts with a fixed role list need this. The others get their roles from the configuration anyway.
  const exactHosts = machines.filter(({ start, isExact }) => start && isExact);
  if (exactHosts.length === 0) return reading;

  const startedRoles = new Set(machines.flatMap(({ roles }) => roles));
  const added = input.directoryFiles
    .filter((path) => isScriptName(basename(path)) || basename(path) === 'Makefile')
    .flatMap((path) => daemonsIn(input.nameOf(path), plainScript(input.text(path) ?? ''), systems))
    .filter(
      (daemon) => !startedRoles.has(daemon.role) && exactHosts.some((host) => runsOn(daemon, host)),
    );
  if (added.length === 0) return reading;

  const distinctValues = (field: keyof StartedDaemon) =>
    unique(added.map((daemon) => daemon[field]));
  const statement = assume('started-by-script', {
    roles: distinctValues('role'),
    containers: distinctValues('container'),
    scripts: distinctValues('script'),
  });

  const withAddedRoles = (host: SourceHost) => {
    const addedRoles = added.filter((daemon) => runsOn(daemon, host)).map(({ role }) => role);
    return { ...host, roles: unique([...host.roles, ...addedRoles]) };
  };

  return {
    ...reading,
    machines: machines.map(withAddedRoles),
    documents: [...documents, ...added.map(({ script }) => resolve(input.directory, script))],
    assumptions: [...assumptions, stated(statement)],
  };
}

function runsOn({ container }: StartedDaemon, { name, aliases = [] }: SourceHost): boolean {
  return [name, ...aliases].includes(container);
}

function daemonsIn(script: string, text: string, systems: PluginCatalog): StartedDaemon[] {
  const isStart = (command: string) =>
    !/ (stop|status) /.test(command) &&
    command.split(/[\s"'/]+/).some((word) => systems.launchers.includes(word));
  const daemons: StartedDaemon[] = [];
  for (const { 1: target = '', 2: line = '', index } of text.matchAll(EXEC)) {
    // Without quotes, only the first command of the line runs in the container.
    const maxCommands = /["']/.test(line) ? undefined : 1;
    const commands = line.split(/[;&|]+/, maxCommands).filter(isStart);
    for (const role of startedBy(commands.join(';'), systems))
      for (const container of valuesOf(target, text.slice(0, index)))
        daemons.push({ script, container, role });
  }
  return daemons;
}

/** The word itself or, for a variable, the words of the last `for` loop or assignment before it. */
function valuesOf(rawWord: string, precedingText: string): string[] {
  const word = rawWord.replace(/["'{}]/g, '');
  const [, name] = /^\$(\w+)$/.exec(word) ?? [];
  if (name === undefined) return [word];

  const loopOrAssignment = new RegExp(`\\b(?:for ${name} in |${name}=)([^;\\n]*)`, 'g');
  const lastValue = [...precedingText.matchAll(loopOrAssignment)].at(-1)?.[1];
  return lastValue?.match(/[^\s"']+/g) ?? [];
}
