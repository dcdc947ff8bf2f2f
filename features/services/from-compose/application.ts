/** Turns the requests of `init --write` and `--read` into the workload of a Compose project's application. */

import type { Text } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique } from '../../../core/base/util/lists.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { NO_MODEL } from '../../../core/plugin/workload/operations.ts';
import type { ReadProject } from './read-cluster.ts';
import type { Plain, PlannedService } from './service.ts';

/** `[METHOD] URL [BODY]`. A placeholder in the URL may have blanks. */
const REQUEST = /^(?:([a-z]+)\s+)?((?:\$\{\{.*?\}\}|\S)+)(?:\s+(.+))?$/is;
const URL_PARTS = /^(?:([a-z]+):\/\/)?([^/?]*@)?(\[.*?\]|[^/?:]+)(?::(\d+))?([/?].*)?$/is;
const FORM = /^[\w.[\]%-]+=/;
const LOCAL_HOSTS = ['localhost', '127.0.0.1', '[::1]', '0.0.0.0'];
const HTTP_PORT = 80;
/** Unlike small numbers, values from here on are not mistaken for ids or seed data. They fit a 32-bit column. */
const FIRST_VALUE = 7_000_001;

export interface RequestFlags {
  readonly write?: string | undefined;
  readonly read?: string | undefined;
}

export interface Application {
  /** The service that gets the requests. */
  readonly service: PlannedService;
  /** Its keys under `services`. */
  readonly additions: Plain;
  readonly hasWrites: boolean;
  /** One host of each service that keeps running, each after those that it depends on. */
  readonly victims: readonly string[];
}

interface Request {
  readonly service: PlannedService;
  readonly port: number;
  readonly operation: Plain;
}

/** @throws QuorateError command-line/bad-request */
export function planApplication(
  { write, read }: RequestFlags,
  project: ReadProject,
): Application | undefined {
  if (read === undefined) {
    if (write === undefined) return undefined;
    reject('--write', 'it needs `--read`, which shows what was stored');
  }

  const reading = readRequest('--read', read, project);
  const writing = write === undefined ? undefined : readRequest('--write', write, project);
  const { service, port } = reading;
  if (writing && (writing.service !== service || writing.port !== port))
    reject('--write', 'it must go to the same service and port as `--read`');

  // Enough clients to fill a pool of connections while a dependency hangs.
  const pace = { clients: 10, every: '1s', timeout: '10s', 'must-answer': true };
  const workload = writing
    ? {
        model: 'set',
        ...pace,
        'first-value': FIRST_VALUE,
        'catch-up': '5s',
        // A cache or a queue may stand between a write and its read.
        allow: ['stale-reads', 'dirty-reads'],
        operations: { add: writing.operation, read: reading.operation },
      }
    : { model: NO_MODEL, ...pace, operations: { read: reading.operation } };

  const victims = inOrderOfFaults(service, project).map(({ hosts }) => hosts[0]!);
  return { service, additions: { http: port, workload }, hasWrites: !!writing, victims };
}

function readRequest(flag: string, text: string, project: ReadProject): Request {
  const [, method, url = '', body] = REQUEST.exec(text.trim()) ?? [];
  const [, scheme = 'http', user, host, port, path = '/'] = URL_PARTS.exec(url) ?? [];
  if (host === undefined) reject(flag, 'it has no URL with a host');
  if (scheme.toLowerCase() !== 'http')
    reject(flag, 'the clients speak only `http`, so name a port without TLS');
  if (user) reject(flag, 'put the login under `headers` in cluster.yaml');
  checkPlaceholders(flag, text);

  const target = findTarget(flag, host, port === undefined ? undefined : Number(port), project);
  // A server may route by this header, or reject other names.
  const isHostName = target.service.hosts.join() === host;
  const headers = {
    ...(!isHostName && { Host: port === undefined ? host : `${host}:${port}` }),
    ...(body && FORM.test(body) && { 'Content-Type': 'application/x-www-form-urlencoded' }),
  };

  const verb = method?.toUpperCase() ?? (flag === '--write' ? 'POST' : 'GET');
  const operation = {
    http: `${verb} ${path.replace(/^\?/, '/?')}`,
    ...(body && { body }),
    ...(Object.keys(headers).length > 0 && { headers }),
  };
  return { ...target, operation };
}

function checkPlaceholders(flag: string, text: string): void {
  const names = findPlaceholders(text).map(({ name }) => name);
  const wanted = flag === '--write' ? ['value'] : [];

  const unknown = names.find((name) => !wanted.includes(name));
  if (unknown !== undefined) {
    const why = `it cannot use \`\${{ ${unknown} }}\``;
    reject(flag, why, didYouMean(unknown, wanted));
  }
  if (names.length < wanted.length) reject(flag, 'it must send `${{ value }}`, a unique number');
}

/** Takes the address that another container would use, or the one at which Docker publishes the port. */
function findTarget(
  flag: string,
  host: string,
  port: number | undefined,
  project: ReadProject,
): Pick<Request, 'service' | 'port'> {
  const services = membersOf(project);
  if (LOCAL_HOSTS.includes(host.toLowerCase())) {
    const [target] = services.flatMap((service) => publishedAt(port ?? HTTP_PORT, service));
    return target ?? reject(flag, `no service publishes port ${port ?? HTTP_PORT}`);
  }

  const namesOf = ({ name, hosts }: PlannedService) => [
    name,
    ...hosts.flatMap((own) => [
      own,
      ...Object.values(project.plan.attachments[own]!.networks).flat(),
    ]),
  ];
  const service = services.find((candidate) =>
    namesOf(candidate).some((name) => name.toLowerCase() === host.toLowerCase()),
  );
  if (!service) {
    const names = services.map(({ name }) => name);
    const hint = didYouMean(host, names) ?? `available: ${formatList(names)}`;
    reject(flag, `no service that keeps running is named \`${host}\``, hint);
  }

  return { service, port: portInside(flag, service, port) };
}

function portInside(flag: string, service: PlannedService, port: number | undefined): number {
  const declared = (service.settings.ports ?? [])
    .filter((text) => text.endsWith('/tcp'))
    .map((text) => Number.parseInt(text, 10));
  if (declared.includes(port ?? HTTP_PORT)) return port ?? HTTP_PORT;
  if (declared.length === 0) return port ?? HTTP_PORT;
  if (port === undefined && declared.length === 1) return declared[0]!;

  const [published] = publishedAt(port ?? HTTP_PORT, service);
  const why = `\`${service.name}\` does not declare port ${port ?? HTTP_PORT}`;
  const hint = `Use ${declared.join(' or ')}, or add the port under \`expose\` in the Compose file.`;
  return published?.port ?? reject(flag, why, hint);
}

function publishedAt(port: number, service: PlannedService): Pick<Request, 'service' | 'port'>[] {
  return service.definition.portMappings.flatMap(({ protocol, ports, localPorts }) => {
    if (protocol !== 'tcp' || !localPorts || port < localPorts[0] || port > localPorts[1])
      return [];
    return { service, port: Math.min(ports[0] + port - localPorts[0], ports[1]) };
  });
}

/** `depends_on` is often incomplete, so every service is included. The known stores come first. */
function inOrderOfFaults(entry: PlannedService, project: ReadProject): PlannedService[] {
  const all = project.groups.flatMap(({ services }) => services);
  const withDependencies = (service: PlannedService): PlannedService[] =>
    unique([
      ...service.dependencies.flatMap((dependency) =>
        withDependencies(all.find(({ name }) => name === dependency.service)!),
      ),
      service,
    ]);

  const stores = project.stores.flatMap(({ services }) => services);
  const others = unique([...stores, ...all].flatMap(withDependencies));
  return [...others.filter((service) => !service.isJob && service !== entry), entry];
}

function membersOf({ groups }: ReadProject): PlannedService[] {
  return groups.flatMap(({ services }) => services).filter(({ isJob }) => !isJob);
}

function reject(flag: string, why: Text, hint?: Text): never {
  throw new QuorateError('command-line/bad-request', { flag, why }, hint);
}
