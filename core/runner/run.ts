/** Runs a scenario under Node, with one thread per host or with all hosts in the current thread. */

import { setImmediate } from 'node:timers/promises';
import { IMPORT_SOURCE } from '../plugin/loading/loader.ts';
import type { PluginSource } from '../plugin/loading/plugin-source.ts';
import { areBuiltIn } from '../plugin/loading/reserved.ts';
import type { ScenarioResult } from '../result/result.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import type { Executor } from '../simulator/kernel/executor.ts';
import type { TraceRecord } from '../simulator/kernel/trace.ts';
import { compiledModule } from '../workers/compiled.ts';
import { MAX_HOST_THREADS } from '../workers/default-executor.ts';
import { interceptRejections, setCurrentExecutor } from '../workers/fence.ts';
import { useHostConsole } from '../workers/host-console.ts';
import {
  findSharedProperties,
  runningMachine,
  setHostsOfThread,
} from '../workers/process-globals.ts';
import { ProgressBoard } from '../workers/progress-board.ts';
import { withMistakes } from './annotations/mistakes.ts';
import type { ClientFindings } from './clients/confirmation.ts';
import { simulateConfirmed } from './clients/confirmed-run.ts';
import type { Collected } from './collectors/collector.ts';
import { createInlineExecutor } from './machines.ts';
import type { RunOptions } from './options.ts';
import { secretsToMask } from './plugin-console.ts';
import type { RunSpecification } from './specification.ts';
import { watchedSource } from './watched-plugins.ts';

export interface RunReport extends Collected {
  readonly result: ScenarioResult;
  readonly clientFindings?: ClientFindings | undefined;
  /** Empty unless it was requested. */
  readonly trace: readonly TraceRecord[];
}

/** The threads of `--executor threads` for more than `MAX_HOST_THREADS` hosts. */
const LARGE_CLUSTER_THREADS = 2;
/** Yield to the event loop once per this many look-ahead windows. A run executes thousands of windows per second. */
const YIELD_EVERY = 500;

/** @throws QuorateError executor/thread-died, and errors of loading plugins */
export async function runScenario(
  scenario: ScenarioModel,
  options: RunOptions,
): Promise<RunReport> {
  const { plugins = IMPORT_SOURCE } = options;
  // Block the wall clock and I/O before loading plugins, which could otherwise keep the original functions.
  if (options.fenced) setCurrentExecutor(undefined);

  const progress = new ProgressBoard(options.progressMemory);
  const makeHosts = (spec: RunSpecification) => createExecutor(spec, options, plugins, progress);
  const isWatched = options.fenced && !areBuiltIn(scenario.cluster.plugins);
  const ofTimeline = isWatched ? watchedSource(plugins, progress) : plugins;
  const run = {
    ...options,
    plugins: ofTimeline,
    secrets: secretsToMask(scenario, options.secrets),
    makeHosts,
    progress,
    yieldToEventLoop: periodicYield(),
  };

  // A thread that is dedicated to runs (`fenced`) has wrapped its console already. In any other, wrap it for this run.
  const isBorrowed = !options.fenced && options.executor === 'inline';
  const restoreConsole = isBorrowed ? useHostConsole(runningMachine) : undefined;
  try {
    const {
      result,
      reader: _reader,
      clients: _clients,
      ...collected
    } = await simulateConfirmed(scenario, run);
    const shared = options.executor === 'inline' ? findSharedProperties() : [];
    return { trace: [], ...collected, result: withMistakes(result, shared, scenario) };
  } finally {
    restoreConsole?.();
    if (options.executor === 'inline') setHostsOfThread(undefined);
  }
}

/** Returns a function that periodically yields to the event loop, so that host threads' output appears promptly. */
function periodicYield(): () => Promise<void> | undefined {
  let windows = 0;
  return () => (++windows % YIELD_EVERY === 0 ? setImmediate() : undefined);
}

async function createExecutor(
  spec: RunSpecification,
  { executor, perThread = 1, fenced, abort }: RunOptions,
  plugins: PluginSource,
  progressBoard: ProgressBoard,
): Promise<Executor> {
  if (executor === 'threads') {
    const { ThreadsExecutor } = await import('../workers/threads.ts');
    const count = spec.cluster.hosts.length;

    return new ThreadsExecutor({
      hostFactoryUrl: compiledModule('core/runner/host-factory.js'),
      specification: spec,
      hosts: new Map(spec.cluster.hosts.map(({ index, name }) => [index, name])),
      perThread: count > MAX_HOST_THREADS ? Math.ceil(count / LARGE_CLUSTER_THREADS) : perThread,
      progressBoard,
      abort,
      stateless: areBuiltIn(spec.cluster.plugins),
    });
  }

  const hosts = await createInlineExecutor(spec, plugins, progressBoard);
  setHostsOfThread(hosts);
  if (fenced) setCurrentExecutor(hosts);
  else interceptRejections();
  return hosts;
}
