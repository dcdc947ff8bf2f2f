import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

const MAIN = resolve('dist/cli/main.js');

/** A watching `quorate`, whose screen is read as it grows. */
export class Watching {
  private screen = '';
  private onOutput = () => {};
  private readonly child;
  readonly code: Promise<number | null>;

  constructor(folder: string, ...parameters: string[]) {
    const environment = {
      ...process.env,
      NO_COLOR: '1',
      CI: undefined,
      GITHUB_ACTIONS: undefined,
      QUORATE_MEMORY_MB: '160',
    };
    this.child = spawn(process.execPath, [MAIN, 'run', ...parameters, '--watch'], {
      cwd: folder,
      env: environment,
    });
    for (const stream of [this.child.stdout, this.child.stderr]) {
      stream.setEncoding('utf8').on('data', (text) => {
        this.screen += text;
        this.onOutput();
      });
    }
    this.code = new Promise((done) => this.child.on('close', done));
  }

  /** The process that runs the rounds. Undefined if there is none at the moment. */
  get roundProcess(): { pid: number; memoryKb: number } | undefined {
    const { pid: parent } = this.child;
    const pid = Number(readFileSync(`/proc/${parent}/task/${parent}/children`, 'utf8'));
    if (!pid) return undefined;
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    return { pid, memoryKb: Number(/^VmRSS:\s+(\d+)/m.exec(status)![1]) };
  }

  type(keys: string): void {
    this.child.stdin.write(keys);
  }

  kill(signal: NodeJS.Signals): void {
    this.child.kill(signal);
  }

  /** What has come since the last call, once it matches. */
  async shows(pattern: RegExp): Promise<string> {
    for (;;) {
      const found = pattern.exec(this.screen);
      if (found) {
        const seen = this.screen.slice(0, found.index + found[0].length);
        this.screen = this.screen.slice(seen.length);
        return seen;
      }
      const more = new Promise<void>((heard) => {
        this.onOutput = heard;
      });
      const over = this.code.then(() => Promise.reject(new Error(`it ended:\n${this.screen}`)));
      await Promise.race([more, over]);
    }
  }

  /** The screen of a round, up to the line that waits for keys. */
  round(): Promise<string> {
    return this.shows(/watching \d+ files? .*q quit\n/);
  }
}
