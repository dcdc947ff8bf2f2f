/**
 * Lets the commands of a test process share their threads. A new thread spends its first seconds on loading and
 * optimizing the simulator, which is most of what a short command costs. Runs do not depend on earlier runs in their
 * thread (test/clusters/executors.long.test.ts), and commands from `start` have threads of their own.
 */

import { createRequire } from 'node:module';
import type { Piscina as Pool } from 'piscina';
import { vi } from 'vitest';
import { getOrCreate } from '../../core/base/util/maps.ts';
import { BUILT_IN_PLUGINS } from '../../core/plugin/loading/reserved.ts';
import type { RunTask, WarmUpTask } from '../../core/runner/pool/run-worker.ts';

type Options = NonNullable<ConstructorParameters<typeof Pool>[0]>;

/** The module as `dist` loads it. */
const piscina: { readonly Piscina: typeof Pool } = createRequire(import.meta.url)('piscina');
const { Piscina } = piscina;

/** By their number of threads. */
const warmPools = new Map<string, Pool>();

/** Lasts until the returned spy is restored. */
export function shareThreads() {
  function createPool(options: Options) {
    const { QUORATE_MEMORY_MB, QUORATE_WATCHDOG_SECONDS } = process.env;
    const isUsual = !QUORATE_MEMORY_MB && !QUORATE_WATCHDOG_SECONDS;
    const isForRuns = options.filename?.endsWith('run-worker.cjs');
    return isUsual && isForRuns ? new BorrowedPool(options) : new Piscina(options);
  }
  return vi.spyOn(piscina, 'Piscina', 'get').mockReturnValue(createPool as never);
}

/** What `RunPool` uses of Piscina. */
class BorrowedPool {
  private own: Pool | undefined;
  private borrowedRuns = 0;

  constructor(private readonly options: Options) {}

  on(): void {}

  async run(task: RunTask | WarmUpTask, how: Parameters<Pool['run']>[1]): Promise<unknown> {
    if ('plugins' in task) return undefined;
    if (!leavesNothingBehind(task)) {
      this.own ??= this.start();
      return this.own.run(task, how);
    }
    const pool = getOrCreate(warmPools, String(this.options.maxThreads), () => this.start());
    this.borrowedRuns++;
    return pool.run(task, how).finally(() => this.borrowedRuns--);
  }

  async destroy(): Promise<void> {
    await this.own?.destroy();
    if (this.borrowedRuns === 0) return;
    // Only the end of its thread stops a run that the command has abandoned.
    const busy = warmPools.get(String(this.options.maxThreads));
    warmPools.delete(String(this.options.maxThreads));
    await busy?.destroy();
  }

  private start(): Pool {
    const pool = new Piscina(this.options);
    pool.on('error', () => {});
    return pool;
  }
}

/** A thread keeps the code of users' plugins and Node programs, and the threads of its hosts. */
function leavesNothingBehind({ scenario, options }: RunTask): boolean {
  const isBuiltIn = (name: string) => BUILT_IN_PLUGINS.includes(name) && name !== 'node';
  return (
    options.executor === 'inline' && !options.runner && scenario.cluster.plugins.every(isBuiltIn)
  );
}
