/** How a JVM exits. */

/**
 * After its shutdown hooks, a JVM halts all Java threads, and waits 0.3 s for those that are in native code, as a
 * server's listener always is. Measured on ZooKeeper, which has no hook to add to that.
 */
export const JVM_EXIT_DELAY = { minMs: 320, maxMs: 400 };
