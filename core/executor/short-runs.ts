/**
 * V8's flags for processes that live for seconds. The V8 of Node 20 optimizes functions, and collects the
 * garbage of the whole heap, so early that it takes longer than most runs save by it.
 */

const V8 = Number.parseInt(process.versions.v8, 10);

export const SHORT_RUNS: readonly string[] =
  V8 === 11
    ? [
        '--interrupt-budget=150000',
        // Thousands of functions are warm and few are hot. With less inlining, more of them are optimized.
        '--max-inlined-bytecode-size=100',
        '--max-inlined-bytecode-size-cumulative=200',
        // In MB. When set by a running process, it counts for threads that start later.
        '--initial-old-space-size=32',
      ]
    : [];

/**
 * A heap may grow to twice what is alive before V8 looks for garbage. Without the flag it is four times.
 * V8 complains of flags that it does not know, so later versions do not get it.
 */
export const SMALL_HEAPS: readonly string[] = V8 <= 13 ? ['--heap-growing-percent=100'] : [];
