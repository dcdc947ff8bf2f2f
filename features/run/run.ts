/** Runs a scenario under Node, with one thread per host or with all hosts in the current thread. */

import { setImmediate } from 'node:timers/promises';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { IMPORT_SOURCE } from '../../core/plugin/loading/loader.ts';
import type { PluginSource } from '../../core/plugin/loading/plugin-source.ts';
import { areBuiltIn } from '../../core/plugin/loading/reserved.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { withHostObservations } from '../../core/runner/annotations/observations.ts';
import type { ClientObservations } from '../../core/runner/clients/confirmation.ts';
import { simulateConfirmed } from '../../core/runner/clients/confirmed-run.ts';
import type { Collected } from '../../core/runner/collectors/collector.ts';
import { createInlineExecutor } from '../../core/runner/machines.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import { secretsToMask } from '../../core/runner/plugin-console.ts';
import type { RunSpecification } from '../../core/runner/specification.ts';
import { watchedSource } from '../../core/runner/watched-plugins.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { Executor } from '../../core/simulator/kernel/executor.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import { compiledModule } from '../../core/workers/compiled.ts';
import { MAX_HOST_THREADS } from '../../core/workers/default-executor.ts';
import { interceptRejections, setCurrentExecutor } from '../../core/workers/fence.ts';
import { useHostConsole } from '../../core/workers/host-console.ts';
import {
  findSharedProperties,
  runningMachine,
  setHostsOfThread,
} from '../../core/workers/process-globals.ts';
import { ProgressBoard } from '../../core/workers/progress-board.ts';
import { RUN_EXPLAINER } from '../../report/run-explainer.ts';

export interface RunReport extends Collected {
  readonly result: ScenarioResult;
  readonly clientObservations?: ClientObservations | undefined;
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
  const timelinePlugins = isWatched ? watchedSource(plugins, progress) : plugins;
  const run = {
    ...options,
    plugins: timelinePlugins,
    secrets: secretsToMask(scenario, options.secrets),
    explainer: RUN_EXPLAINER,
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
    return { trace: [], ...collected, result: withHostObservations(result, shared, scenario) };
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
    const { ThreadsExecutor } = await import('../../core/workers/threads.ts');
    const count = spec.cluster.hosts.length;

    return new ThreadsExecutor({
      hostFactoryUrl: compiledModule('features/run/host-factory.js'),
      specification: spec,
      hosts: new Map(spec.cluster.hosts.map(({ index, name }) => [index, name])),
      perThread: count > MAX_HOST_THREADS ? Math.ceil(count / LARGE_CLUSTER_THREADS) : perThread,
      progressBoard,
      abort,
      // Hosts with the same roles compile much the same code.
      savingLanes: uniqueBy(spec.cluster.hosts, ({ roles }) => roles.join()).map(
        ({ index }) => index,
      ),
    });
  }

  const hosts = await createInlineExecutor(spec, plugins, progressBoard);
  setHostsOfThread(hosts);
  if (fenced) setCurrentExecutor(hosts);
  else interceptRejections();
  return hosts;
}
