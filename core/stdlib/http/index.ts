/** HTTP for core and the built-in plugins. The public API is `quorate/plugin/http`. */

export * from './client.ts';
export * from './server.ts';
