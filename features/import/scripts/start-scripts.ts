/**
 * Finds the start scripts that write configuration. A container's script is run if everything in it is modelled.
 * Any other such script makes the verdicts unknown.
 */

import { posix } from 'node:path';
import { compact } from '../../../core/base/util/lists.ts';
import { type Assumption, stated } from '../../../core/plugin/declarations/assumption.ts';
import type { ImportInput } from '../../source-files/input.ts';
import {
  type ConfFile,
  mayRunDaemon,
  type SourceContents,
  type SourceHost,
  type StartedContainer,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { scriptOf } from './container-sandbox.ts';
import { scriptsOfDirectory } from './directory-scripts.ts';
import { withExecutedDaemons } from './exec-commands.ts';
import { supervisedDaemons } from './project-scripts.ts';
import { runContainers, writtenFile } from './run-containers.ts';
import type { Obstacle } from './sandbox.ts';
import { assume } from './wordings.ts';

/** The maximum number of hosts whose scripts are run. Each costs one or two simulations. */
const MAX_RUNS = 50;
/** Names of containers that prepare the volumes of others. */
const SETUP_CONTAINER_NAME = /init|setup|config/i;
const SUPPLY =
  'the URL of the running cluster instead, or a directory with only the configuration files of running hosts';

export async function withStartScripts(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): Promise<SourceContents> {
  let { copies } = reading;
  const texts = new Map(reading.texts);

  // Put scripts first. The report says how to resolve the first assumption, and a script's remedy resolves the rest.
  const assumptions = [
    ...scriptsOfDirectory(input, systems, reading),
    ...(reading.assumptions ?? []),
    ...supervisedDaemons(input, systems, reading),
  ];

  const hostsWithScriptRun: string[] = [];
  const documents = [...(reading.documents ?? [])];

  /** The services whose script could not be run. Their other replicas are not tried. */
  const blockedServices = new Set<string>();
  let runs = 0;
  for (const machine of reading.machines ?? []) {
    const { name, start } = machine;
    if (!start) continue;

    const [file] = start.containers.flatMap((container) => writtenFile(container, systems) ?? []);
    if (!file || !affectsDaemons(machine, copies) || blockedServices.has(start.owner)) continue;

    const outcome =
      runs++ < MAX_RUNS
        ? await runContainers(name, start, systems)
        : { obstacle: assume('too-many-scripts', { limit: MAX_RUNS }) };
    if ('obstacle' in outcome) {
      blockedServices.add(start.owner);
      assumptions.push(scriptNotRun(machine, file, outcome));
      continue;
    }

    hostsWithScriptRun.push(name);
    documents.push(...start.containers.flatMap((container) => inputsOf(container, input)));
    copies = [...withoutHost(copies, name, outcome.copies), ...outcome.copies];
    for (const [fileName, text] of outcome.texts) texts.set(fileName, text);
  }

  if (hostsWithScriptRun.length > 0)
    assumptions.push(stated(assume('start-scripts-run', { hosts: hostsWithScriptRun })));
  return withExecutedDaemons(input, systems, { ...reading, copies, documents, texts, assumptions });
}

/** The user's files that a container mounts: its configuration, and those that its script names. */
function inputsOf(container: StartedContainer, input: ImportInput): string[] {
  const script = scriptOf(container);
  const namedTexts = new Set<string | undefined>();
  const origins: (string | undefined)[] = [];
  for (const { target, texts, files = [] } of container.mounts) {
    origins.push(...files.map(({ copy }) => copy.origin));
    for (const [path, text] of texts?.() ?? [])
      if (script.includes(posix.basename(path || target))) namedTexts.add(text);
  }
  return [
    ...compact(origins),
    ...input.readPaths.filter((path) => namedTexts.has(input.text(path))),
  ];
}

function affectsDaemons(machine: SourceHost, copies: readonly ConfFile[]): boolean {
  const hasConfFiles = copies.some(({ hosts }) => hosts?.includes(machine.name));
  return mayRunDaemon(machine) || hasConfFiles || SETUP_CONTAINER_NAME.test(machine.name);
}

/** @param file the first configuration file that the host's script writes */
function scriptNotRun(
  { start, roles, likely = [] }: SourceHost,
  file: string,
  { obstacle, supply }: Obstacle,
): Assumption {
  const hostRoles = [...roles, ...likely];
  return {
    ...assume('start-script-not-run', { owner: start!.owner, file, obstacle }),
    ...(hostRoles.length > 0 && { affects: { verdicts: 'services', roles: hostRoles } }),
    supply: supply ? `${supply}; or ${SUPPLY}` : SUPPLY,
  };
}

/** Takes a host out of the files that `replacements` replace. */
function withoutHost(
  copies: readonly ConfFile[],
  host: string,
  replacements: readonly ConfFile[],
): ConfFile[] {
  return copies.flatMap((copy) => {
    if (!copy.hosts?.includes(host) || !replacements.some(({ name }) => name === copy.name))
      return copy;
    const hosts = copy.hosts.filter((other) => other !== host);
    return hosts.length > 0 ? { ...copy, hosts } : [];
  });
}
