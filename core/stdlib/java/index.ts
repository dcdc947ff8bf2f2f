/**
 * The behaviour of Java and its common libraries that is visible in the output of ZooKeeper, Hadoop and HBase.
 * For core and the built-in plugins; not part of the public API.
 */

export * from './booleans.ts';
export * from './command-line.ts';
export * from './dates.ts';
export * from './exception.ts';
export * from './exit.ts';
export * from './flags.ts';
export * from './hash-order.ts';
export * from './heap.ts';
export * from './json.ts';
export * from './launch-options.ts';
export * from './numbers.ts';
export * from './options.ts';
export * from './pauses.ts';
export * from './uri.ts';
export { isJavaProperty, logDirectoryOf } from './usual-options.ts';
export * from './version.ts';
