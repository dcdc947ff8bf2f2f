/** HTTP between simulated programs. For core and the built-in plugins; `quorate/plugin/http` is the public form. */

export * from './client.ts';
export * from './server.ts';
