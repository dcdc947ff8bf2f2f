/** Opens a link in the user's default browser. */

import { spawn } from 'node:child_process';

const PROGRAMS: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/** Opens the link with the platform's launcher, such as `xdg-open`. Returns false if the launcher cannot start. */
export function openBrowser(link: string): Promise<boolean> {
  const [program = 'xdg-open', ...before] = PROGRAMS[process.platform] ?? [];
  return new Promise((resolve) => {
    const child = spawn(program, [...before, link], { detached: true, stdio: 'ignore' });
    child.once('error', () => resolve(false));
    child.once('spawn', () => resolve(true));
    child.unref();
  });
}
