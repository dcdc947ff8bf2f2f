/** Finds the scripts and supervisord programs that may run on a cluster's hosts, besides the commands of containers. */

import { basename } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { isScriptName, plainScript } from '../placeholders.ts';
import type { SourceContents } from '../reading.ts';
import { startedBy } from '../sources/container.ts';
import type { PluginCatalog } from '../systems.ts';
import { scriptOf } from './container-sandbox.ts';
import { assume } from './wordings.ts';

/** A line of a Dockerfile such as `CMD ["hdfs", "datanode"]`. */
const EXEC_FORM = /^[ \t]*(CMD|ENTRYPOINT) +\[.*/gim;
/** Matches commands that start daemons without naming them, such as `start-dfs.sh` and `start $ROLE`. */
const STARTS_UNNAMED = /\bstart-\w+\.sh|\b(start|hdfs|yarn|hbase) +["']?\$/;

/** The texts of everything in the source that may start a daemon, without comments. */
export function startCommands(input: ImportInput, reading: SourceContents): string[] {
  const containers = (reading.machines ?? []).flatMap(({ start }) => start?.containers ?? []);
  const scripts = projectFiles(input, reading)
    .filter((path) => isScriptName(basename(path)) || /(Makefile|\.(conf|ini|service))$/.test(path))
    .map((path) => input.text(path) ?? '');
  // An image's own entry point may be mounted from outside the project's folder.
  for (const { target, texts } of containers.flatMap(({ mounts }) => mounts))
    for (const [path, text] of texts?.() ?? [])
      if (isScriptName(basename(path || target))) scripts.push(text);
  return unique([...scripts, ...containers.map(scriptOf)]).map(plainScript);
}

export interface StartedRoles {
  readonly started: readonly string[];
  /** True if a script may start further daemons, which it does not name. */
  readonly startsUnnamed: boolean;
  /** What such scripts start: `yarn` for `start-yarn.sh`. */
  readonly startedGroups: readonly string[];
}

export function findStartedRoles(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): StartedRoles {
  const scripts = startCommands(input, reading)
    .join('\n')
    .replace(EXEC_FORM, (line) => line.replace(/[[\],]/g, ' '));
  const started = startedBy(scripts, systems);

  // The launcher of a system with one daemon, such as `zkServer.sh`, need not name it.
  for (const { launchers = [], daemons = {} } of systems.hints) {
    const pluginRoles = Object.keys(daemons);
    if (pluginRoles.length === 1 && launchers.some((name) => scripts.includes(name)))
      started.push(...pluginRoles);
  }
  const startedGroups = Array.from(scripts.matchAll(/\bstart-(\w+)\.sh/g), ([, group]) => group!);
  return { started, startsUnnamed: STARTS_UNNAMED.test(scripts), startedGroups };
}

/**
 * Returns an assumption that puts the verdicts on restarts in doubt, if supervisord may restart daemons. The files of
 * supervisord do not say on which hosts they are installed.
 */
export function supervisedDaemons(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): Assumption[] {
  const restartsDaemon = (section: string) => {
    const [, command = ''] = /^command\s*=(.*)/m.exec(section) ?? [];
    return (
      section.startsWith('program:') &&
      command.split(/[\s/"']+/).some((word) => systems.launchers.includes(word)) &&
      !/^autorestart\s*=\s*false/im.test(section)
    );
  };

  const files = projectFiles(input, reading)
    .filter((path) => /\.(conf|ini)$/.test(path))
    .filter((path) => input.text(path)?.split(/^\[/m).some(restartsDaemon))
    .map((path) => input.nameOf(path));
  if (files.length === 0) return [];

  return [
    {
      ...assume('supervisord', { files }),
      affects: { verdicts: 'restarts' },
      supply: '`restart-policies`, in the cluster file that `quorate init --conf` writes',
    },
  ];
}

/**
 * Returns the files to search for commands that start daemons. If the source lists no hosts, these are the files of the
 * folder that the user named. Files beside a Compose file or manifest count only if an image may be built from them,
 * which is assumed if a host has a `start` and may run more than its known roles.
 */
function projectFiles(input: ImportInput, { machines = [] }: SourceContents): readonly string[] {
  if (machines.length === 0) return input.directoryFiles;
  return machines.some(({ start, isExact }) => start && !isExact) ? input.paths : [];
}
