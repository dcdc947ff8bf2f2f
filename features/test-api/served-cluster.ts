/** The handle that `serve` returns to a test: the cluster's addresses, and methods to control the cluster. */

import { resolve } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { writeOutput } from '../../core/base/output/outputs.ts';
import type { RoleServing } from '../../core/plugin/declarations/role.ts';
import { servingDeclaration } from '../../core/plugin/loading/served-role.ts';
import { asAccount } from '../../core/plugin/service-accounts.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { CommandResult } from '../../core/result/step.ts';
import type { HostState } from '../../core/runner/modes/interactive-client.ts';
import type { StepAnswer } from '../../core/runner/modes/served-controller.ts';
import type { ClusterModel } from '../../core/scenario/model.ts';
import { realRolesOn } from '../../core/scenario/real-members.ts';
import { defaultStartCommand } from '../../core/scenario/validate/start-roles.ts';
import { drawFailure } from '../../report/failure/failure.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { plainFormat } from '../../report/text/style.ts';
import { prepareWidths } from '../../report/text/width.ts';
import type { TraceLine } from '../../report/trace-lines.ts';
import type { ServedSession } from '../interactive/served-session.ts';
import {
  addressesByHost,
  connectString,
  connectStringsByHost,
  type Endpoints,
  urlsByDaemon,
  type WebUrls,
} from '../live/gateway/endpoints.ts';
import { addressesByHostPort } from '../serve/forwarding.ts';
import type { DisabledInvariant } from '../serve/neighbour-invariants.ts';
import { UnexpectedResult } from './run.ts';
import { formatSessionId } from './session-id.ts';

/** Defaults for roles that set `isServed` but not `serving`. */
const DEFAULT_SERVING: Omit<RoleServing, 'rewriteReplies'> = {
  process: 'zookeeper',
  start: 'zkServer.sh start',
  stop: 'zkServer.sh stop',
  expiryFault: 'expire-session',
};

/** A step as a JavaScript object: `{ fault: 'kill', process: 'leader of zookeeper' }`. */
export type PlainStep = Readonly<Record<string, unknown>>;

/** A host selector as in a scenario, such as `m1`, `leader of zookeeper` or `rest`, or a list of selectors. */
export type Hosts = string | readonly string[];

/** A fault that lasts until {@link heal}. */
export interface LastingFault {
  /** The affected hosts. Empty for `rest`. */
  readonly hosts: readonly string[];
  /** Ends the fault. */
  heal(): Promise<void>;
}

/** The output and exit code of a command. */
export interface CommandEnd {
  readonly host: string;
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A step failed: a check was not met, a fault had no target, or a command failed. */
export class StepFailed extends QuorateError {
  constructor(
    title: string,
    readonly answer: StepAnswer,
  ) {
    const { message = 'it did not pass', expected, actual } = answer.failure ?? {};
    const seen = [
      expected === undefined ? '' : `; expected ${expected}`,
      actual === undefined ? '' : `; saw ${actual}`,
    ];
    super('serve/step-failed', { step: title, why: message + seen.join('') });
    this.name = 'StepFailed';
  }
}

/** A running cluster to which real clients can connect. */
export class ServedCluster implements AsyncDisposable {
  /** The connect string for clients: `127.0.0.1:40123,127.0.0.1:40124`. */
  readonly connectString: string;
  /** Addresses by host: `127.0.0.1:40123`. */
  readonly hosts: Readonly<Record<string, string>>;
  /** The connect string for clients with TLS; empty if no server has `secureClientPort`. */
  readonly secureConnectString: string;
  /** For each host of the option `clients`: a connect string whose connections originate on that host. */
  readonly clients: Readonly<Record<string, string>>;
  /** Like {@link clients}, with TLS. */
  readonly secureClients: Readonly<Record<string, string>>;
  /** Paths of PEM files for TLS clients: the CA to trust, and a client certificate with its key. */
  readonly certificates: { readonly ca?: string; readonly client?: string };
  /** Local addresses of a Compose file's `ports` and of those in `forward`: `db:5432` -> `127.0.0.1:40123`. */
  readonly forwarded: Readonly<Record<string, string>>;
  readonly seed: number;
  /** The invariants that are off because of `neighbours`, each with the reason. */
  readonly disabledInvariants: readonly DisabledInvariant[];
  readonly #session: ServedSession;
  /** Maps the name of each active fault to the call that started it, such as `pause m1`. */
  readonly #activeFaults = new Map<string, string>();
  #faultCount = 0;
  #closed: Promise<void> | undefined;

  constructor(session: ServedSession, endpoints: Endpoints) {
    const { clients, forwards, secure } = endpoints;
    this.#session = session;
    this.seed = session.loaded.seed;
    this.disabledInvariants = session.disabledInvariants;

    this.connectString = connectString(clients);
    this.secureConnectString = connectString(secure);
    this.clients = connectStringsByHost(endpoints, 'clients');
    this.secureClients = connectStringsByHost(endpoints, 'secure');
    this.certificates = session.served.certificates ?? {};
    this.forwarded = addressesByHostPort(forwards);
    this.hosts = addressesByHost(clients);
  }

  /**
   * Kills processes with SIGKILL. `what` is a selector (`leader of zookeeper`, `each NameNode`), or a host name to
   * select that host's real members or client-facing server. Returns the hosts of the processes. @throws StepFailed
   */
  async kill(what: string): Promise<readonly string[]> {
    return (await this.step({ fault: 'kill', ...this.#processSelector(what) })).hosts;
  }

  /** Starts the real members of these hosts, or their client-facing server, e.g. with `zkServer.sh start`. @throws StepFailed */
  async start(hosts: Hosts): Promise<readonly string[]> {
    if (this.#haveMembers(hosts)) return this.#startMembers([hosts].flat());
    return this.#runOnHosts(hosts, this.#serving.start);
  }

  /** Stops the real members of these hosts, or their client-facing server, e.g. with `zkServer.sh stop`. @throws StepFailed */
  async stop(hosts: Hosts): Promise<readonly string[]> {
    if (this.#haveMembers(hosts))
      return (await this.step({ fault: 'stop', process: 'each member', host: hosts })).hosts;
    return this.#runOnHosts(hosts, this.#serving.stop);
  }

  /** Suspends processes (SIGSTOP). For `what`, see {@link kill}. @throws StepFailed */
  async pause(what: string): Promise<LastingFault> {
    return this.#inject(`pause ${what}`, { fault: 'pause', ...this.#processSelector(what) });
  }

  /** Continues the processes that `pause(what)` stopped. @throws QuorateError serve/not-lasting */
  resume(what: string): Promise<void> {
    return this.#healStartedBy(`pause ${what}`);
  }

  /** Cuts the power of hosts. Unsynced data is lost. @throws StepFailed */
  powerOff(hosts: Hosts): Promise<LastingFault> {
    return this.#inject(`powerOff ${hosts}`, { fault: 'power-off', host: hosts });
  }

  /**
   * Restores the power that `powerOff(hosts)` cut. Servers must be started again.
   * @throws QuorateError serve/not-lasting
   */
  powerOn(hosts: Hosts): Promise<void> {
    return this.#healStartedBy(`powerOff ${hosts}`);
  }

  /** Cuts the network between two groups: `partition('leader of zookeeper', 'rest')`. */
  partition(a: Hosts, b: Hosts): Promise<LastingFault> {
    return this.#inject(`partition ${a} from ${b}`, { fault: 'partition', between: [a, b] });
  }

  /**
   * Makes the leader expire a session. The id is a bigint, a hexadecimal or decimal string, or 8
   * bytes. Default: the newest session. @throws StepFailed, RangeError
   */
  async expire(session?: bigint | string | Uint8Array): Promise<void> {
    const id = session === undefined ? {} : { session: formatSessionId(session) };
    await this.step({ fault: this.#serving.expiryFault, ...id });
  }

  /** Runs a command on a host, and accepts any exit code. @throws StepFailed if it waits for input */
  async run(host: string, command: string): Promise<CommandEnd> {
    const { step } = await this.step({ host, run: command, exit: 'any' });
    return toCommandEnd(step!.commands.at(-1)!);
  }

  /**
   * Runs any step of the scenario language, given as an object or YAML text, until it ends.
   * @throws WrongStep, with its `problems`; StepFailed, with its `answer`
   */
  async step(step: PlainStep | string): Promise<StepAnswer> {
    this.#checkOpen();
    const answer = await this.#session.steps.submit(step);
    if (answer.passed) return answer;
    const title = answer.step?.title ?? (typeof step === 'string' ? step : JSON.stringify(step));
    throw new StepFailed(title, answer);
  }

  /**
   * With `web: true`: the URLs of web ports, such as `cluster.web.NameNode.m1`. Includes daemons that
   * are started later.
   */
  get web(): WebUrls {
    return urlsByDaemon(this.#session.served.web);
  }

  /** Returns the processes of each host and their states. */
  async state(): Promise<readonly HostState[]> {
    this.#checkOpen();
    return this.#session.served.query('hosts');
  }

  /** Returns the latest lines that the real members of a host have printed. @throws QuorateError serve/only-simulated, serve/unknown-host */
  async log(host: string): Promise<readonly string[]> {
    this.#checkOpen();
    const { members } = this.#session.served;
    if (!members) throw new QuorateError('serve/only-simulated');

    const names = this.#cluster.hosts.map(({ name }) => name);
    if (names.includes(host)) return (await members.log(host, 0)).lines;
    throw new QuorateError('serve/unknown-host', { host, hosts: formatList(names) });
  }

  /** Saves the steps that have passed so far as a scenario. @throws QuorateError if that would replace a file of yours */
  save(path: string): void {
    const file = resolve(this.#session.loaded.loadOptions.cwd!, path);
    writeOutput(file, this.#session.formatScenario(file), 'hash');
  }

  /** Returns the events from index `from` on, in the format of `--trace`. */
  async trace(from = 0): Promise<readonly TraceLine[]> {
    this.#checkOpen();
    const { lines } = await this.#session.served.query('trace', from);
    return lines.map((line) => JSON.parse(line));
  }

  /** Resolves when the timeline has passed. @throws UnexpectedResult if its verdict is FAIL or UNKNOWN */
  async timelineEnded(): Promise<void> {
    const { served } = this.#session;
    await Promise.race([served.timelinePassed, served.ended.then(() => this.close())]);
  }

  /**
   * Shuts down the cluster, closes all ports and terminates its thread.
   * @throws UnexpectedResult if a check of the timeline failed or is undecided, or an invariant was broken
   */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    const { served } = this.#session;
    await served.stop();
    const ended = await this.#session.completeLogs(await served.ended);
    if (!ended.failure) return;

    const { sources, steps } = this.#session;
    const mask = new SecretMask(this.#session.mask, steps.sources);
    const result = mask.inData(ended);
    await prepareWidths(JSON.stringify(result), ...sources.values());
    const format = plainFormat(mask.reader((file) => sources.get(file)));
    const lines = drawFailure(result, format);
    throw new UnexpectedResult(`\n${lines.join('\n')}\n`, result);
  }

  get #serving(): typeof DEFAULT_SERVING {
    return servingDeclaration(this.#session.loaded.registry) ?? DEFAULT_SERVING;
  }

  /** Converts `what` to step options that select processes. A host name selects that host's real members or client-facing server. */
  #processSelector(what: string): PlainStep {
    const cluster = this.#cluster;
    if (!cluster.hosts.some(({ name }) => name === what)) return { process: what };
    return { process: this.#haveMembers(what) ? 'each member' : this.#serving.process, host: what };
  }

  get #cluster(): ClusterModel {
    return this.#session.loaded.scenario.cluster;
  }

  /** Whether these are the names of hosts with real members. */
  #haveMembers(hosts: Hosts): boolean {
    return [hosts].flat().every((host) => realRolesOn(this.#cluster, host).length > 0);
  }

  async #startMembers(hosts: readonly string[]): Promise<readonly string[]> {
    const states = await this.state();
    for (const { host, roles: running } of states.filter(({ host }) => hosts.includes(host))) {
      const isDown = (role: string) => !running.some((process) => process.role === role);
      for (const role of realRolesOn(this.#cluster, host).filter(isDown))
        await this.step({ host, run: defaultStartCommand(role) });
    }
    return hosts;
  }

  /** Returns the hosts that the command ran on. */
  async #runOnHosts(hosts: Hosts, command: string): Promise<readonly string[]> {
    const { registry } = this.#session.loaded;
    const served = [...registry.roles.values()].find(({ definition }) => definition.serving);
    const run = asAccount(this.#cluster, served?.definition.account, command);
    const { step } = await this.step({ host: hosts, run });
    return step!.commands.map(({ host }) => host);
  }

  async #inject(call: string, step: PlainStep): Promise<LastingFault> {
    const name = `served-${++this.#faultCount}`;
    const { hosts } = await this.step({ ...step, as: name });
    this.#activeFaults.set(name, call);
    return { hosts, heal: () => this.#healByName(name) };
  }

  async #healByName(name: string): Promise<void> {
    this.#activeFaults.delete(name);
    await this.step({ heal: name });
  }

  /** Heals all faults that `call` started. There may be several, e.g. after pausing two successive leaders. */
  async #healStartedBy(call: string): Promise<void> {
    const faults = [...this.#activeFaults].filter(([, startedBy]) => startedBy === call);
    if (faults.length === 0) throw new QuorateError('serve/not-lasting', { asked: call });
    for (const [name] of faults) await this.#healByName(name);
  }

  #checkOpen(): void {
    if (this.#closed) throw new QuorateError('serve/ended', { why: 'it was closed' });
  }
}

function toCommandEnd({ host, exit, output }: CommandResult): CommandEnd {
  const text = (stream: 'stdout' | 'stderr') =>
    output.map((part) => (part.stream === stream ? part.text : '')).join('');
  return { host, exit: exit!, stdout: text('stdout'), stderr: text('stderr') };
}
