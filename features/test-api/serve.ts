/**
 * Runs a cluster that a test's real clients can connect to. It runs in its own thread at wall-clock speed,
 * and listens on 127.0.0.1. Simulated servers get free ports, so that tests can run in parallel.
 * ```ts
 * await using cluster = await serve('cluster.yaml');
 * const client = connect(cluster.connectString);
 * const [old] = await cluster.kill('leader of zookeeper');
 * ```
 */

import { resolve } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ClusterModel } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import { keepingEnvironment } from '../../core/workers/process-globals.ts';
import { loadServedScenario } from '../interactive/load-served.ts';
import { ServedSession } from '../interactive/served-session.ts';
import type { ForwardingOptions } from '../serve/forwarding.ts';
import { planPorts } from '../serve/ports.ts';
import type { UserStores } from '../serve/tls/served-tls.ts';
import { ClusterImages } from '../services/members/containers/cluster-images.ts';
import { checkOptions, type SharedOptions, stringifyParams } from './options.ts';
import { invalidScenarioError, WrongScenario } from './problems.ts';
import { ServedCluster } from './served-cluster.ts';
import { INLINE_NAME, readSource, type ScenarioSource } from './source.ts';

export interface ServeOptions extends ForwardingOptions, SharedOptions, UserStores {
  /** A scenario to run against this cluster, at wall-clock speed. It is judged strictly. */
  readonly timeline?: ScenarioSource;
  /** The initial state of the cluster. Default: `running`. */
  readonly start?: string;
  /** The first host's port (later hosts count up from it), or a port per host name. Default: free ports. */
  readonly ports?: number | Readonly<Record<string, number>>;
  /** Hosts that each get a connect string whose connections originate there: `cluster.clients.s1`. */
  readonly clients?: readonly string[];
  /** Opens the web ports of all daemons: `cluster.web.NameNode.m1`. */
  readonly web?: boolean;
  /** A file that records what clients send, for `quorate run --replay`. */
  readonly record?: string;
  /** Lets a Compose file, or programs with a `command`, run as real processes on this machine. */
  readonly allowCommands?: boolean;
  /** A directory in which to keep the logs of real processes. */
  readonly keepLogs?: string;
  /** `inline`: all hosts share one worker thread. `threads`: one thread per host. */
  readonly executor?: 'inline' | 'threads';
}

const OPTIONS: Readonly<Record<keyof ServeOptions, true>> = {
  seed: true,
  timeline: true,
  start: true,
  params: true,
  ports: true,
  clients: true,
  record: true,
  allowCommands: true,
  keepLogs: true,
  executor: true,
  folder: true,
  forward: true,
  web: true,
  neighbours: true,
  keyStore: true,
  trustStore: true,
  storePassword: true,
};

/**
 * Starts a cluster. Resolves when every server accepts connections.
 * @throws WrongScenario for invalid files, RangeError for unknown options, QuorateError with a
 * `code` for ports and recordings
 */
export async function serve(
  source: ScenarioSource,
  options: ServeOptions = {},
): Promise<ServedCluster> {
  checkOptions(options, OPTIONS);
  const { folder = process.cwd(), start, seed, record } = options;
  const timeline =
    options.timeline === undefined
      ? undefined
      : await readSource(options.timeline, undefined, folder);

  const file = await readSource(source, undefined, folder);
  if (timeline?.name === INLINE_NAME && file.name === INLINE_NAME) {
    throw new WrongScenario(
      'cluster and timeline cannot both be strings; use a file for one of them',
    );
  }

  const params = stringifyParams(options.params);
  const loaded = await keepingEnvironment(() =>
    loadServedScenario(file, { timeline, start, seed, params, cwd: folder, publishesPorts: true }),
  );
  if ('problems' in loaded) throw await invalidScenarioError(loaded.problems, loaded.sources);

  const { cluster } = loaded.scenario;
  await prepareMembers(cluster, options);

  const inDirectory = (path: string | undefined) => path && resolve(folder, path);
  const [keyStore, trustStore] = [options.keyStore, options.trustStore].map(inDirectory);

  const chosen =
    typeof options.ports === 'number' ? { first: options.ports } : { byHost: options.ports ?? {} };
  const portOptions = { ...options, ...chosen, keyStore, trustStore };
  const session = await ServedSession.start(loaded, {
    ports: planPorts(cluster, loaded.registry, portOptions),
    isStrict: true,
    hasTimeline: timeline !== undefined,
    executor: options.executor ?? 'inline',
    recording: record === undefined ? undefined : resolve(folder, record),
    keepLogs: inDirectory(options.keepLogs),
    onStep: () => {},
  });

  const endpoints = await session.served.waitUntilReady();
  if (endpoints) return new ServedCluster(session, endpoints);

  // The run ended before it was ready. If it failed, `close` throws its report, which says more than the error below.
  await new ServedCluster(session, { clients: [], secure: [], forwards: [], ofHosts: [] }).close();
  throw new QuorateError('serve/ended', { why: 'it ended before clients could connect' });
}

/** @throws QuorateError services/not-allowed, and errors of images */
async function prepareMembers(
  cluster: ClusterModel,
  { allowCommands }: ServeOptions,
): Promise<void> {
  const [program] = commandPrograms(cluster);
  if (!program) return;
  if (allowCommands !== true)
    throw new QuorateError('services/not-allowed', { name: program.name });

  await ClusterImages.load(cluster, {});
}
