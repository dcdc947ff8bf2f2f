/** The routes of the control endpoint: queries, and steps of the scenario language. */

import type { IncomingMessage } from 'node:http';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { collectPluginNames, type PluginNames } from '../../../core/plugin/loading/plugin-names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import {
  addressesByHost,
  addressesByPort,
  type Endpoints,
  urlsByDaemon,
} from '../gateway/endpoints.ts';
import { readBody } from './body.ts';
import { readExecution } from './execution-request.ts';
import { HELP } from './help.ts';
import type { LogPage, MemberAccess } from './live-members.ts';
import { SENT_SCENARIO_FILE, type StepQueue, type StepTarget } from './step-queue.ts';

export interface RouteContext extends StepTarget {
  readonly steps: StepQueue;
  readonly endpoints: Endpoints;
  /** The steps that have passed, as a scenario that is to be saved at this path. */
  formatScenario(path: string): string;
  readonly hasEnded: () => boolean;
}

/** The state that a shell in another process needs to attach to a `quorate serve` cluster. */
export interface ShellState {
  readonly cluster: string;
  readonly hosts: readonly string[];
  readonly words: PluginNames;
  readonly hasMembers: boolean;
  readonly place: PauseState;
}

export interface RouteResponse {
  readonly status: number;
  readonly type: 'application/json' | 'application/jsonl' | 'application/yaml' | 'text/plain';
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
  readonly #routes: Readonly<Record<string, Route>> = {
    '/': { answer: async () => ({ status: 200, type: 'text/plain', body: HELP }) },
    '/step': { method: 'POST', answer: (_, request) => this.#step(request) },
    '/hosts': { answer: () => this.#hosts() },
    '/log': { query: ['host', 'from'], answer: (query) => this.#log(query) },
    '/scenario': { query: ['path'], answer: (query) => this.#scenario(query) },
    '/trace': { query: ['from'], answer: (query) => this.#trace(query) },
    '/why': { query: ['host'], answer: (query) => this.#why(query) },
    '/events': { query: ['host', 'count'], answer: (query) => this.#events(query) },
    '/shell': { answer: () => this.#shell() },
    '/exec': { method: 'POST', query: ['host'], answer: (...call) => this.#execute(...call) },
  };

  constructor(private readonly context: RouteContext) {}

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
    const { steps } = this.context;
    const body = await readBody(request).catch((error: Error) => {
      steps.countFailure(error.message);
      throw error;
    });
    const answer = await steps.submit(body);
    return { ...jsonResponse(answer), status: answer.passed ? 200 : 422 };
  }

  async #hosts(): Promise<RouteResponse> {
    const { served, endpoints } = this.context;
    const addresses = addressesByHost(endpoints.clients);
    const hosts = await served.query('hosts');
    const urls = urlsByDaemon(served.web);
    return jsonResponse({
      hosts: hosts.map((host) => ({
        ...host,
        roles: host.roles.map((role) => ({ ...role, web: urls[role.role]?.[host.host] })),
        address: addresses[host.host],
        ports: addressesByPort(endpoints.forwards, host.host),
      })),
    });
  }

  async #log(query: URLSearchParams): Promise<RouteResponse> {
    const host = this.#requireHost(query);
    const from = integerParameter(query, 'from', 0) ?? 0;
    return pageResponse('text/plain', await this.#members.log(host, from));
  }

  async #execute(query: URLSearchParams, request: IncomingMessage): Promise<RouteResponse> {
    const host = this.#requireHost(query);
    const execution = readExecution(await readBody(request));
    return jsonResponse({ exit: await this.#members.execute(host, execution) });
  }

  get #members(): MemberAccess {
    const { members } = this.context.served;
    if (!members) throw new QuorateError('serve/only-simulated');
    return members;
  }

  async #scenario(query: URLSearchParams): Promise<RouteResponse> {
    const body = this.context.formatScenario(query.get('path') || SENT_SCENARIO_FILE);
    return { status: 200, type: 'application/yaml', body };
  }

  async #trace(query: URLSearchParams): Promise<RouteResponse> {
    const from = integerParameter(query, 'from', 0) ?? 0;
    return pageResponse('application/jsonl', await this.context.served.query('trace', from));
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
    return query.has('host') ? this.#requireHost(query) : undefined;
  }

  #requireHost(query: URLSearchParams): string {
    const host = query.get('host') ?? '';
    const names = this.context.cluster.hosts.map(({ name }) => name);
    if (names.includes(host)) return host;
    throw badQuery('host', host, `the hosts are ${formatList(names)}`);
  }

  async #shell(): Promise<RouteResponse> {
    const { served, cluster, registry } = this.context;
    const state: ShellState = {
      cluster: cluster.name,
      hosts: cluster.hosts.map(({ name }) => name),
      words: collectPluginNames(registry),
      hasMembers: served.members !== undefined,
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

function pageResponse(type: RouteResponse['type'], { lines, next }: LogPage): RouteResponse {
  const body = lines.map((line) => `${line}\n`).join('');
  return { status: 200, type, body, headers: { 'Quorate-Next': String(next) } };
}

export function jsonResponse(value: unknown): RouteResponse {
  return { status: 200, type: 'application/json', body: `${JSON.stringify(value)}\n` };
}

function badQuery(name: string, text: string, why: string): QuorateError {
  return new QuorateError('serve/bad-query', { name, text, why });
}
