/** The routes of the control endpoint: queries, and steps of the scenario language. */

import type { IncomingMessage } from 'node:http';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { collectPluginNames, type PluginNames } from '../../../core/plugin/loading/plugin-names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import { addressesByHost, type Endpoint, urlsByDaemon } from '../gateway/endpoints.ts';
import { readBody } from './body.ts';
import { HELP } from './help.ts';
import { StepQueue, type StepTarget } from './step-queue.ts';
import { readSentStep } from './step-request.ts';

export interface RouteContext extends StepTarget {
  readonly endpoints: readonly Endpoint[];
  readonly hasEnded: () => boolean;
}

/** The state that a shell in another process needs to attach to a `quorate serve` cluster. */
export interface ShellState {
  readonly cluster: string;
  readonly hosts: readonly string[];
  readonly words: PluginNames;
  readonly place: PauseState;
}

export interface RouteResponse {
  readonly status: number;
  readonly type: 'application/json' | 'application/jsonl' | 'text/plain';
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

const DEFAULT_EVENTS = 10;

interface Route {
  /** Default: `GET`, which includes `HEAD`. */
  readonly method?: 'POST';
  readonly query?: readonly string[];
  answer(query: URLSearchParams, request: IncomingMessage): Promise<RouteResponse>;
}

export class ControlRoutes {
  readonly #stepQueue: StepQueue;
  readonly #routes: Readonly<Record<string, Route>> = {
    '/': { answer: async () => ({ status: 200, type: 'text/plain', body: HELP }) },
    '/step': { method: 'POST', answer: (_, request) => this.#step(request) },
    '/hosts': { answer: () => this.#hosts() },
    '/trace': { query: ['from'], answer: (query) => this.#trace(query) },
    '/why': { query: ['host'], answer: (query) => this.#why(query) },
    '/events': { query: ['host', 'count'], answer: (query) => this.#events(query) },
    '/shell': { answer: () => this.#shell() },
  };

  constructor(private readonly context: RouteContext) {
    this.#stepQueue = new StepQueue(context);
  }

  /** @throws QuorateError if the request is invalid */
  async answer(target: string, request: IncomingMessage): Promise<RouteResponse> {
    const [path = '/', ...rest] = target.split('?');
    const query = new URLSearchParams(rest.join('?'));
    const route = Object.hasOwn(this.#routes, path) ? this.#routes[path] : undefined;
    const { method = '' } = request;

    if (!route) {
      const paths = formatList(Object.keys(this.#routes));
      throw new QuorateError('serve/no-such-path', { path, paths });
    }

    // GET routes also serve HEAD: node:http omits the body by itself.
    const allowed = route.method ? [route.method] : ['GET', 'HEAD'];
    if (!allowed.includes(method)) {
      const parameters = { path, allowed: allowed.join(', '), method };
      throw new QuorateError('serve/no-such-method', parameters);
    }

    for (const [name, value] of query) {
      if (!route.query?.includes(name))
        throw badQuery(name, value, `\`${path}\` has no such parameter`);
    }

    if (this.context.hasEnded())
      throw new QuorateError('serve/ended', { why: 'the run has ended' });
    return route.answer(query, request);
  }

  async #step(request: IncomingMessage): Promise<RouteResponse> {
    const body = await readBody(request);
    const answer = await this.#stepQueue.submit((stepContext) => readSentStep(body, stepContext));
    return { ...jsonResponse(answer), status: answer.passed ? 200 : 422 };
  }

  async #hosts(): Promise<RouteResponse> {
    const { served, endpoints } = this.context;
    const addresses = addressesByHost(endpoints);
    const hosts = await served.query('hosts');
    const urls = urlsByDaemon(served.web);
    return jsonResponse({
      hosts: hosts.map((host) => ({
        ...host,
        roles: host.roles.map((role) => ({ ...role, web: urls[role.role]?.[host.host] })),
        address: addresses[host.host],
      })),
    });
  }

  async #trace(query: URLSearchParams): Promise<RouteResponse> {
    const from = integerParameter(query, 'from', 0) ?? 0;
    const { lines, next } = await this.context.served.query('trace', from);
    const body = lines.map((line) => `${line}\n`).join('');
    const headers = { 'Quorate-Next': String(next) };
    return { status: 200, type: 'application/jsonl', body, headers };
  }

  async #why(query: URLSearchParams): Promise<RouteResponse> {
    return jsonResponse({ causes: await this.context.served.query('why', this.#hostOf(query)) });
  }

  async #events(query: URLSearchParams): Promise<RouteResponse> {
    const host = this.#hostOf(query);
    const count = integerParameter(query, 'count', 1) ?? DEFAULT_EVENTS;
    return jsonResponse({ events: await this.context.served.query('lastEvents', host, count) });
  }

  #hostOf(query: URLSearchParams): string | undefined {
    const host = query.get('host') ?? undefined;
    const names = this.context.cluster.hosts.map(({ name }) => name);
    if (host === undefined || names.includes(host)) return host;
    throw badQuery('host', host, `the hosts are ${formatList(names)}`);
  }

  async #shell(): Promise<RouteResponse> {
    const { served, cluster, registry } = this.context;
    const state: ShellState = {
      cluster: cluster.name,
      hosts: cluster.hosts.map(({ name }) => name),
      words: collectPluginNames(registry),
      place: await served.query('place'),
    };
    return jsonResponse(state);
  }
}

function integerParameter(query: URLSearchParams, name: string, min: number): number | undefined {
  const text = query.get(name);
  if (text === null) return undefined;
  if (/^\d{1,15}$/.test(text) && Number(text) >= min) return Number(text);
  throw badQuery(name, text, `use an integer from ${min}`);
}

export function jsonResponse(value: unknown): RouteResponse {
  return { status: 200, type: 'application/json', body: `${JSON.stringify(value)}\n` };
}

function badQuery(name: string, text: string, why: string): QuorateError {
  return new QuorateError('serve/bad-query', { name, text, why });
}
