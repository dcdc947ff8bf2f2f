/** Chooses the shell that runs a command line. */

const SHELL_NAME = /^[A-Za-z_]\w*$/;

/**
 * Returns the shell's path, and the options that precede `-c`. Dash, which is Debian's `sh`, drops a variable with a
 * name such as `discovery.type`, whereas bash passes it on.
 */
export function shellFor(env: NodeJS.ProcessEnv): [path: string, ...options: string[]] {
  if (Object.keys(env).every((name) => SHELL_NAME.test(name))) return ['/bin/sh'];
  // With `xpg_echo`, `echo` expands backslashes as dash does.
  return ['/bin/bash', '--posix', '-O', 'xpg_echo'];
}
