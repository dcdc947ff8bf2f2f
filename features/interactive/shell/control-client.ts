/** The HTTP client for the control endpoint of `quorate serve`, used by `quorate shell --attach`. */

import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type {
  HostState,
  InteractiveEvent,
  InteractiveRequest,
} from '../../../core/runner/modes/interactive-client.ts';
import type { StepAnswer } from '../../../core/runner/modes/served-controller.ts';
import type { LogPage, MemberAccess } from '../../live/control/live-members.ts';
import type { ShellState } from '../../live/control/routes.ts';
import type { Execution } from '../../machine/keeper/network-protocol.ts';
import { InputError, TYPED_FILE_NAME, type TypedStepData } from './plain-step.ts';

interface ErrorResponse {
  readonly error: { readonly message: string; readonly hint: string };
  readonly problems?: readonly Omit<Problem, 'at'>[];
}

type QueryAnswer = Extract<InteractiveEvent, { kind: 'roles' | 'why' | 'trace' }>;

const STATUS_PASSED = 200;
const STATUS_STEP_FAILED = 422;

interface Reply {
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

export class ControlClient implements MemberAccess {
  readonly url: string;
  readonly #headers: Readonly<Record<string, string>>;

  /** @throws QuorateError serve/not-reached, for an invalid address */
  constructor(url: string, token: string | undefined) {
    if (!/^http:\/\/(127\.0\.0\.1|localhost):\d+(\/[\w-]+)?\/?$/.test(url)) {
      const why = 'it is not an address like `http://127.0.0.1:40123/TOKEN`';
      throw new QuorateError('serve/not-reached', { url, why });
    }
    this.url = url.replace(/\/$/, '');
    this.#headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  }

  state(): Promise<ShellState> {
    return this.#call('/shell');
  }

  /** Answers `:roles`, `:why` and `:trace`. Returns undefined for other requests. */
  async query(asked: InteractiveRequest): Promise<QueryAnswer | undefined> {
    if (asked.kind === 'roles') {
      const { hosts } = await this.#call<{ hosts: HostState[] }>('/hosts');
      return { kind: 'roles', hosts };
    }
    if (asked.kind !== 'why' && asked.kind !== 'trace') return undefined;

    const query = new URLSearchParams(asked.host === undefined ? {} : { host: asked.host });
    if (asked.kind === 'why') {
      const { causes } = await this.#call<{ causes: CauseLink[] }>(`/why?${query}`);
      return { kind: 'why', links: causes };
    }

    query.set('count', String(asked.count));
    const { events } = await this.#call<{ events: CauseLink[] }>(`/events?${query}`);
    return { kind: 'trace', links: events };
  }

  /** Runs a step; resolves when it has ended. @throws InputError */
  step(step: TypedStepData): Promise<StepAnswer> {
    return this.#call('/step', JSON.stringify(step));
  }

  async log(host: string, from: number): Promise<LogPage> {
    const { headers, body } = await this.#send(
      `/log?${new URLSearchParams({ host, from: `${from}` })}`,
    );
    return { lines: body.split('\n').slice(0, -1), next: Number(headers['quorate-next']) };
  }

  async execute(host: string, execution: Execution): Promise<number> {
    const path = `/exec?${new URLSearchParams({ host })}`;
    return (await this.#call<{ exit: number }>(path, JSON.stringify(execution))).exit;
  }

  /** The steps that all clients have sent, as a scenario that is to be saved at this path. */
  async scenario(path: string): Promise<string> {
    return (await this.#send(`/scenario?${new URLSearchParams({ path: resolve(path) })}`)).body;
  }

  async #call<T>(path: string, body?: string): Promise<T> {
    return this.#parse((await this.#send(path, body)).body);
  }

  /**
   * Avoids `fetch`, which times out after 5 minutes and blocks some ports.
   * @throws QuorateError serve/not-reached, serve/refused; InputError
   */
  async #send(path: string, sent?: string): Promise<Reply> {
    const method = sent === undefined ? 'GET' : 'POST';
    const headers = { ...this.#headers, ...(sent && { 'content-type': 'application/json' }) };
    let response: IncomingMessage;
    let body: string;
    try {
      const outgoing = request(this.url + path, { method, headers, agent: false }).end(sent);
      [response] = await once(outgoing, 'response');
      body = await text(response);
    } catch (error) {
      throw this.#notReached(error);
    }

    if ([STATUS_PASSED, STATUS_STEP_FAILED].includes(response.statusCode!))
      return { headers: response.headers, body };

    const { error, problems } = this.#parse<ErrorResponse>(body);
    if (problems)
      throw new InputError(problems.map((problem) => ({ ...problem, at: NO_POSITION })));
    throw new QuorateError('serve/refused', { why: error.message, hint: error.hint });
  }

  #parse<T>(body: string): T {
    try {
      return JSON.parse(body);
    } catch (error) {
      throw this.#notReached(error);
    }
  }

  #notReached(error: unknown): QuorateError {
    return new QuorateError('serve/not-reached', { url: this.url, why: describeError(error) });
  }
}

const NO_POSITION = { file: TYPED_FILE_NAME, line: 1, column: 1, length: 0 };

function describeError(error: unknown): string {
  if (error instanceof SyntaxError) return 'the server at this address is not a control endpoint';
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === 'ECONNREFUSED') return 'the connection was refused';
  return code === undefined ? message : `the connection failed (${code})`;
}
