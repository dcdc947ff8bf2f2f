/** `quorate serve` as a process of its own. */

import { onTestFinished } from 'vitest';
import { type Ended, type Started, start } from './cli.ts';

export const CLUSTER = 'clusters/zk-ensemble/cluster.yaml';

export interface Ready {
  readonly ready: true;
  readonly connect: string;
  readonly hosts: Readonly<Record<string, string>>;
  readonly forwarded?: Readonly<Record<string, string>>;
  readonly doors?: Readonly<Record<string, string>>;
  readonly web?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly control?: string;
}

export interface Serving extends Started {
  /** The line of `--json`. */
  readonly ready: Ready;
  end(signal?: NodeJS.Signals): Promise<Ended>;
}

/** Starts `quorate serve --json`. The caller must stop it. */
export async function serveFor(parameters: readonly string[]): Promise<Serving> {
  const started = start(['serve', '--json', ...parameters]);
  await waitForStdout(started, /\n/);
  const end = (signal: NodeJS.Signals = 'SIGTERM') => {
    started.child.kill(signal);
    return started.ended;
  };
  return { ...started, ready: JSON.parse(await waitForStdout(started, /\n/)), end };
}

/** Like {@link serveFor}, but stops the process when the test ends. */
export async function served(parameters: readonly string[] = [CLUSTER]): Promise<Serving> {
  const serving = await serveFor(parameters);
  onTestFinished(async () => {
    await serving.end();
  });
  return serving;
}

const heard = new WeakMap<Started, { text: string }>();

/** Waits until stdout matches the pattern, and returns it. */
export function waitForStdout(started: Started, pattern: RegExp): Promise<string> {
  const { child, ended } = started;
  const all = heard.get(started) ?? { text: '' };
  if (!heard.has(started)) {
    heard.set(started, all);
    child.stdout!.on('data', (text) => {
      all.text += text;
    });
  }
  return new Promise((resolve, reject) => {
    const look = () => {
      if (pattern.test(all.text)) resolve(all.text);
    };
    child.stdout!.on('data', look);
    void ended.then(({ stdout, stderr }) =>
      reject(new Error(`it ended without ${pattern}:\n${stdout}${stderr}`)),
    );
    look();
  });
}
