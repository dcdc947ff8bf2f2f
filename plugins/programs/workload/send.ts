/** Sends one operation of a workload: as an HTTP request, or as a command on the host of the clients. */

import {
  asShownOnTerminal,
  expandPlaceholders,
  HttpError,
  type RequestPlan,
  request,
} from '../../../core/plugin/guest.ts';
import type { System } from '../../../core/plugin/index.ts';

export interface Target {
  readonly server: string;
  readonly port: number | undefined;
  readonly timeoutMs: number;
  readonly followsRedirects?: boolean;
  readonly session?: Session | undefined;
}

/** The result of a login. */
export interface Session {
  /** The value of `${{ login }}`. */
  readonly token: string;
  /** Each as `name=value`. */
  readonly cookies: readonly string[];
}

export type Answer =
  /** `code` is the HTTP status or the exit code. `errors` is the command's stderr, or the target of a redirect. */
  | {
      readonly code: number;
      readonly text: string;
      readonly errors: string;
      readonly cookies?: readonly string[];
    }
  /** There is no answer. */
  | { readonly why: string; readonly wasSent: boolean; readonly isTimeout?: boolean };

type Fill = (template: string) => string;

export function send(
  sys: System,
  operation: RequestPlan,
  values: Readonly<Record<string, unknown>>,
  target: Target,
): Promise<Answer> {
  const known: typeof values = { server: target.server, ...values, login: target.session?.token };
  const fill: Fill = (template) => expandPlaceholders(template, (name) => String(known[name]));
  const { run } = operation;
  return run === undefined
    ? sendRequest(sys, operation, fill, target)
    : runCommand(sys, fill(run), target);
}

async function sendRequest(
  sys: System,
  { http = '', body, headers = {} }: RequestPlan,
  fill: Fill,
  { server, port, timeoutMs, followsRedirects, session }: Target,
): Promise<Answer> {
  const [, method, path] = /^(\S+) (.*)/.exec(fill(http))!;
  const filled = Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name, fill(value)]),
  );
  if (session?.cookies.length) filled.Cookie ??= session.cookies.join('; ');

  const content = body === undefined ? undefined : fill(body);
  if (content !== undefined && !Object.keys(headers).some((name) => /^content-type$/i.test(name))) {
    filled['Content-Type'] = /^\s*[{[]/.test(content) ? 'application/json' : 'text/plain';
  }

  try {
    const options = {
      method,
      headers: filled,
      body: content,
      timeoutMs,
      followRedirects: followsRedirects,
    };
    const response = await request(sys, `http://${server}:${port}${path}`, options);
    const cookies = response.headers.get('set-cookie')?.match(/^[^;\n]+/gm) ?? [];
    const location = response.status >= 300 && response.headers.get('location');
    // The query of a redirect to a login page has the path that was asked for, which a pattern must not match.
    const errors = location ? `redirects to ${location.replace(/\?.*/, '')}` : '';
    return { code: response.status, text: response.text(), errors, cookies };
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
    return { why: error.message, wasSent: error.wasSent, isTimeout: error.isTimeout };
  }
}

async function runCommand(sys: System, line: string, { timeoutMs }: Target): Promise<Answer> {
  const stdout: Uint8Array[] = [];
  const stderr: Uint8Array[] = [];
  const { pid, exited } = sys.spawn(['bash', '-c', line], {
    stdin: 'null',
    stdout: { collect: (bytes) => stdout.push(bytes) },
    stderr: { collect: (bytes) => stderr.push(bytes) },
  });

  let hasTimedOut = false;
  const timer = sys.timer(timeoutMs, () => {
    hasTimedOut = true;
    killWithChildren(sys, pid);
  });

  const { code, signal } = await exited;
  timer.cancel();
  if (hasTimedOut) return { why: `no answer in ${timeoutMs} ms`, wasSent: true, isTimeout: true };
  if (signal) return { why: `ended by SIG${signal}`, wasSent: true };

  const textOf = (parts: Uint8Array[]) => asShownOnTerminal(Buffer.concat(parts).toString());
  return { code, text: textOf(stdout), errors: textOf(stderr) };
}

function killWithChildren(sys: System, pid: number): void {
  const processes = sys.processes();
  if (processes.some((process) => process.pid === pid)) sys.kill(pid, 'KILL');
  for (const child of processes.filter(({ ppid }) => ppid === pid))
    killWithChildren(sys, child.pid);
}
