/**
 * V8 flags for short-lived processes, for which Node 20 optimizes functions and runs full GCs too early.
 * Without the flags, ten seeds of ha-hdfs/failover.yaml take 15 to 30 % more CPU time.
 */

const V8 = Number.parseInt(process.versions.v8, 10);
const onlyOnNode20 = (...flags: string[]) => (V8 === 11 ? flags : []);

// Delays JIT optimization and the first full GC. The heap size is in MB, and affects only threads started later.
const DELAYED_OPTIMIZATION = onlyOnNode20(
  '--interrupt-budget=150000',
  '--initial-old-space-size=64',
);

/** Limits inlining, since thousands of functions are warm, but few are hot. That holds even for a search of minutes. */
const LESS_INLINING = onlyOnNode20(
  '--max-inlined-bytecode-size=100',
  '--max-inlined-bytecode-size-cumulative=200',
);

/** Two optimizations that cost a busy run of some seconds more than they save: about 2 % each. */
const FEWER_OPTIMIZATIONS = onlyOnNode20(
  '--no-turbo-loop-peeling',
  '--no-allocation-site-pretenuring',
);

/**
 * Starts a GC when the heap reaches twice the live size, instead of four times.
 * Not passed to later V8 versions, since V8 prints an error for unknown flags.
 */
const SMALL_HEAPS = V8 <= 13 ? ['--heap-growing-percent=100'] : [];

/**
 * Gives the young generation its full size in one step. Nearly all that a starting thread allocates survives, so each
 * small collection only copies it, and makes V8 start the first full one earlier.
 */
const FEW_EARLY_COLLECTIONS = onlyOnNode20('--semi-space-growth-factor=16');

/** Fewer early collections and later optimization for Node 26, whose compilers count calls. */
const NODE_26_FLAGS = process.versions.node.startsWith('26.')
  ? [
      '--initial-old-space-size=64',
      '--semi-space-growth-factor=16',
      '--invocation-count-for-maglev=2000',
      '--invocation-count-for-turbofan=10000',
    ]
  : [];

export const SHORT_RUN_FLAGS: readonly string[] = [
  ...DELAYED_OPTIMIZATION,
  ...LESS_INLINING,
  ...FEWER_OPTIMIZATIONS,
];

export const V8_FLAGS: readonly string[] = [
  ...SHORT_RUN_FLAGS,
  ...FEW_EARLY_COLLECTIONS,
  ...SMALL_HEAPS,
  ...NODE_26_FLAGS,
];
