/** HTTP between simulated programs. For core and the built-in plugins; not part of the public API. */

export * from './client.ts';
export * from './server.ts';
