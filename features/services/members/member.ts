/** What a real process keeps across restarts: its connect string, free ports and scratch directory. */

import { createServer } from 'node:net';
import { unique } from '../../../core/base/util/lists.ts';
import { mapValues } from '../../../core/base/util/records.ts';
import { type ClusterPlan, hostPlan } from '../../../core/plugin/cluster-plan.ts';
import {
  type PollPlan,
  type ProgramPlan,
  startSettings,
} from '../../../core/plugin/declarations/programs.ts';
import { expandPlaceholders, findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import { loginEnvironment } from '../../../core/simulator/host/host.ts';
import type { InputChunk } from '../../../core/simulator/host/outside/input-relay.ts';
import { type StartRequest, standInName } from '../../../core/simulator/host/outside/stand-ins.ts';
import { withoutRemovedVariables } from '../../../core/simulator/host/process/start-changes.ts';
import type { Health, Input, Launch, Poll } from '../../machine/keeper/protocol.ts';
import { isPortInUse, listenOnLoopback, randomPorts } from '../../machine/network/loopback.ts';
import { textsWithPlaceholders } from './placeholders.ts';

export interface Member {
  readonly host: string;
  readonly connectString: string;
  readonly directory: string;
  /** Shared by all real processes of the host. */
  readonly dataDirectory: string;
  /** Keyed by the name in `${{ port.NAME }}`. A bare `${{ port }}` has the empty string as its key. */
  ports: ReadonlyMap<string, number>;
  servedPorts?: Health['servedPorts'];
}

/** Whether the process runs as a role of its host. Any other is a client. */
export function runsAsRole({ name, host, program }: StartRequest, cluster: ClusterPlan): boolean {
  return hostPlan(cluster, host).roles.includes(program) && name === standInName(host, program);
}

/** Returns a function that fills in the placeholders of a text. */
export function placeholderFiller(
  { host, connectString, directory, dataDirectory, ports }: Member,
  dotenv: Readonly<Record<string, string>> = {},
): (text: string) => string {
  const values: Record<string, string> = {
    host,
    dir: directory,
    data: dataDirectory,
    zookeeper: connectString,
  };

  return (text) =>
    expandPlaceholders(text, (name, field = '') => {
      if (name === 'port') return String(ports.get(field));
      return name === 'dotenv' ? dotenv[field]! : values[name]!;
    });
}

interface LaunchOptions {
  readonly inheritedEnv: NodeJS.ProcessEnv;
  readonly fill?: (text: string) => string;
}

export function launchOf(
  program: ProgramPlan,
  member: Member,
  request: StartRequest,
  { inheritedEnv, fill = placeholderFiller(member) }: LaunchOptions,
): Launch {
  const { host, directory, dataDirectory } = member;
  const { line, cwd, files, writeFiles, stop, poll } = program.command!;
  const { args, env } = startSettings(program, host, request.change);
  const baseEnv = { ...inheritedEnv, ...mapValues(env, (value) => value && fill(value)) };

  return {
    command: fill(line),
    args: [...args.map(fill), ...request.args],
    cwd,
    env: withTypedVariables(withoutRemovedVariables(baseEnv), request),
    input: request.input && inputOf(request.input),
    directory,
    dataDirectory,
    files: mapValues(files, fill),
    keepsExistingFiles: writeFiles === 'once',
    stopsMainProcessOnly: stop === 'main-process',
    poll: poll && pollOf(poll, fill),
  };
}

/**
 * Adds the variables that a step sets. In PATH, the simulated host's directories, which the step needs to find the
 * program, are replaced with the real process's PATH.
 */
export function withTypedVariables(
  defaults: Readonly<Record<string, string>>,
  { host, env }: StartRequest,
): Record<string, string> {
  if (env.PATH === undefined) return { ...defaults, ...env };
  const simulated = loginEnvironment(host).get('PATH')!.split(':');
  const real = defaults.PATH?.split(':') ?? simulated;
  const directories = env.PATH.split(':').flatMap((directory) =>
    simulated.includes(directory) ? real : directory,
  );
  return { ...defaults, ...env, PATH: unique(directories).join(':') };
}

export function inputOf({ bytes, isLast }: InputChunk): Input {
  return { bytes: Buffer.from(bytes).toString('latin1'), isLast };
}

/** A URL is fetched by a process too, so that the request comes from wherever the member runs. */
const FETCH_URL = "curl --disable --silent --show-error --fail --globoff --noproxy '*' --url";

function pollOf(plan: PollPlan, fill: (text: string) => string): Poll {
  const { command = FETCH_URL, url, every, timeout } = plan;
  return {
    command: fill(command),
    args: url === undefined ? [] : [fill(url)],
    everyMs: every / 1_000,
    timeoutMs: timeout / 1_000,
  };
}

/**
 * Finds a free port for each name that the program uses. None is in `taken`, to which they are added.
 * @param earlier the ports of the member's earlier starts, which it keeps
 */
export async function choosePorts(
  program: ProgramPlan,
  { host, change }: Pick<StartRequest, 'host' | 'change'>,
  taken: Set<number>,
  earlier?: Member['ports'],
): Promise<Member['ports']> {
  const portPlaceholders = textsWithPlaceholders(program, host, change)
    .flatMap(findPlaceholders)
    .filter(({ name }) => name === 'port');

  const ports = new Map(earlier);
  for (const { field = '' } of portPlaceholders)
    if (!ports.has(field)) ports.set(field, await freePort(taken));
  return ports;
}

async function freePort(taken: Set<number>): Promise<number> {
  const candidates = randomPorts();
  for (;;) {
    const port = candidates.next().value;
    if (taken.has(port) || !(await isFree(port))) continue;
    taken.add(port);
    return port;
  }
}

/** @throws QuorateError serve/port-refused */
async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    await listenOnLoopback(server, port, 'a real process');
  } catch (error) {
    if (isPortInUse(error)) return false;
    throw error;
  }
  await new Promise((resolve) => server.close(resolve));
  return true;
}
