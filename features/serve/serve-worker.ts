/**
 * The worker thread of `quorate serve`. Runs the simulation and its sockets, and answers the main thread.
 *
 * The cluster first starts without pacing. At `onReady`, virtual time begins to follow the wall clock, the local ports
 * open, and `ready` is posted. Steps and `stop` enter the simulation as inputs, so they are recorded. Queries are
 * answered directly, and are not recorded.
 */

import type { MessagePort } from 'node:worker_threads';
import { type PlainError, toPlainError } from '../../core/base/errors/plain-error.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import type {
  ExternalPeers,
  LiveConnection,
  ServedRunApi,
  WebPort,
} from '../../core/runner/modes/served-controller.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import type { RunNotice } from '../../core/runner/run-notice.ts';
import type { NeighbourPlan } from '../../core/runner/specification.ts';
import { preparedForVerdict } from '../../core/runner/verdict/verdict.ts';
import type { ScenarioModel, Step } from '../../core/scenario/model.ts';
import { buildFingerprint, packageVersion } from '../../core/scenario/version.ts';
import { CLIENT_STAND_IN, standInName } from '../../core/simulator/host/outside/stand-ins.ts';
import type { PlainValue } from '../../core/simulator/kernel/codec.ts';
import { saveBytecode } from '../../core/workers/compiled.ts';
import { createQueries, type Queries } from '../live/control/controlled-run.ts';
import {
  type Endpoints,
  type HostEndpoints,
  isSamePort,
  type WebEndpoint,
} from '../live/gateway/endpoints.ts';
import { Gateway } from '../live/gateway/gateway.ts';
import type { TlsPort } from '../live/gateway/tls-port.ts';
import type { LiveSockets } from '../live/live-sockets.ts';
import { RealTimeClock } from '../live/real-time-clock.ts';
import { inputSourceId, inputsForReplay } from '../live/recording/read-recording.ts';
import {
  type ExternalInput,
  outsideInput,
  RECORDING_FORMAT,
  type RecordedInput,
  Recorder,
  type RecordingEnd,
  type RecordingHeader,
} from '../live/recording/recording.ts';
import { type CustomRunner, loadRunner } from '../run/custom-runner.ts';
import type { PortPlan } from './ports.ts';

export interface ServeTask extends PortPlan {
  /** The cluster and its timeline, which is paced by the wall clock. With an empty timeline, the run awaits steps. */
  readonly scenario: ScenarioModel;
  readonly seed: number;
  /** Undefined if nothing is claimed: without a timeline, and without real processes. */
  readonly isStrict?: boolean | undefined;
  readonly executor: 'threads' | 'inline';
  /** A file that records all inputs as they arrive. */
  readonly recording: string | undefined;
  /** Set if the cluster has real processes. It gets the clock and the gateway as `sockets`. */
  readonly runner?: CustomRunner | undefined;
  readonly port: MessagePort;
  readonly progressMemory: SharedArrayBuffer;
}

/** A task that only preloads this module. */
export type PreloadTask = 'only load';

export type ServeCall =
  | { readonly ask: 'step'; readonly step: Step }
  | { readonly ask: 'query'; readonly name: keyof Queries; readonly args: readonly unknown[] };

export type ServeMessage =
  | { readonly kind: 'step'; readonly step: StepResult }
  | { readonly kind: 'notice'; readonly notice: RunNotice }
  /** Sent before `ready`, and again whenever more web ports open. */
  | { readonly kind: 'web'; readonly endpoints: readonly WebEndpoint[] }
  | { readonly kind: 'ready'; readonly endpoints: Endpoints }
  /** In a strict, simulated run, `peers` repeat the run up to this moment. */
  | { readonly kind: 'timeline-over'; readonly peers: ExternalPeers | undefined }
  | { readonly kind: 'answer'; readonly id: number; readonly answer: unknown };

/** A message from the main thread. The response to a call has the same `id`. */
export type MainMessage = (ServeCall & { readonly id: number }) | { readonly ask: StopKind };

export type StopKind = 'stop' | 'abandon';

export type ServeResult = { readonly result: ScenarioResult } | { readonly error: PlainError };

const TIMELINE_LANE = 0;
const ANY_FREE_PORT = 0;

export default async function serveWorker(
  task: ServeTask | PreloadTask,
): Promise<ServeResult | undefined> {
  if (task === 'only load') return undefined;
  try {
    return { result: await new ServedWorker(task).run() };
  } catch (error) {
    return { error: toPlainError(error) };
  } finally {
    task.port.close();
    saveBytecode();
  }
}

class ServedWorker {
  private readonly clock: RealTimeClock;
  private readonly gateway: Gateway;
  /** The lane that represents external clients. The neighbours' lanes are numbered after it. */
  private readonly clientLane: number;
  private readonly neighbours: readonly NeighbourPlan[];
  private readonly recorder: Recorder | undefined;
  /** The daemons whose web ports are already forwarded, such as `NameNode m1`. */
  private readonly forwardedWebDaemons = new Set<string>();
  /** The ids of the step requests, in order. The run identifies each answer by its step's position, counted from 1. */
  private readonly stepRequestIds: number[] = [];
  /** Messages that arrived before the run could answer. */
  private readonly queued: MainMessage[] = [];
  /** Callbacks deferred until no simulated code is running, since Node's APIs are blocked in such code. */
  private readonly deferred: (() => void)[] = [];
  /** The inputs of a strict run, until its timeline is over. */
  private inputs: RecordedInput[] | undefined;
  private api: ServedRunApi | undefined;
  /** The error that prevented the local ports from opening, if any. */
  private listenError: unknown;

  constructor(private readonly task: ServeTask) {
    const { scenario, seed, isStrict, recording, neighbours = [], clientHosts, tls } = task;
    this.clientLane = scenario.cluster.hosts.length + 1;
    this.neighbours = neighbours.map(({ name, routes }) => ({
      name,
      ports: routes.map(({ port }) => port),
    }));
    this.clock = new RealTimeClock(inputSourceId(scenario, this.neighbours), {
      onInputs: (arrivals, time) => this.record(arrivals, time),
      onPause: () => this.flush(),
    });

    const { hosts } = scenario.cluster;
    this.gateway = new Gateway((input) => this.clock.push(input), hosts, tls?.ports);

    const origin = {
      recording: RECORDING_FORMAT,
      version: packageVersion(),
      build: buildFingerprint(),
    } as const;
    const header: RecordingHeader = {
      ...origin,
      seed,
      isStrict,
      neighbours: this.neighbours,
      clientHosts,
      listsDisabledInvariants: true,
      scenario,
    };

    this.recorder = recording === undefined ? undefined : new Recorder(recording, header);
    this.inputs = isStrict && !task.runner ? [] : undefined;
  }

  private record(arrivals: readonly ExternalInput[], time: number): void {
    const inputs = arrivals.map(({ to, body }) => ({ time, lane: to, input: body }));
    this.recorder?.append(inputs);
    this.inputs?.push(...inputs);
  }

  private flush(): void {
    this.gateway.flush();
    for (const callback of this.deferred.splice(0)) callback();
  }

  async run(): Promise<ScenarioResult> {
    const { scenario, isStrict = false, runner, port } = this.task;
    port.on('message', (message: MainMessage) => this.onMessage(message));

    let end: RecordingEnd | undefined;
    try {
      const run = await loadRunner(runner);
      // A watch would keep real processes running for checks that no timeline has.
      const isWatched = isStrict && !(runner && scenario.timeline.length === 0);
      const { result } = await run(preparedForVerdict(scenario, isWatched), this.runOptions());
      const { traceHash, virtualTimeMs } = result;
      end = { ended: Math.round(virtualTimeMs * 1_000), traceHash };
      if (this.listenError !== undefined) throw this.listenError;
      return result;
    } finally {
      await this.gateway.close();
      this.recorder?.close(end);
    }
  }

  private runOptions(): RunOptions & { readonly sockets: LiveSockets } {
    const { seed, executor, progressMemory, clientHosts } = this.task;
    return {
      seed,
      executor,
      progressMemory,
      fenced: true,
      interrupted: () => false,
      onStep: (step) => this.post({ kind: 'step', step }),
      onProgress: () => {},
      onNotice: (notice) => this.post({ kind: 'notice', notice }),
      outside: { inputs: [], neighbours: this.neighbours, clientHosts, live: this.live() },
      sockets: { clock: this.clock, gateway: this.gateway },
    };
  }

  private live(): LiveConnection {
    return {
      pace: this.clock,
      gateOf: (lane) => {
        const neighbour = this.task.neighbours?.[lane - this.clientLane - 1];
        return this.gateway.createGate(lane, neighbour?.routes ?? []);
      },
      onStart: (api) => {
        this.api = api;
        this.gateway.serving = api.serving;
        for (const message of this.queued.splice(0)) this.onMessage(message);
      },
      onReady: (at) => {
        this.clock.begin(at);
        this.openListeners().catch(this.fail);
      },
      onTimelineOver: (atUs) => this.onTimelineOver(atUs),
      onAnswer: (stepNumber, answer, effectiveAtUs) => {
        this.clock.stampAfter(effectiveAtUs);
        this.answer(this.stepRequestIds[stepNumber - 1]!, answer);
      },
    };
  }

  private onTimelineOver(atUs: number): void {
    const { neighbours } = this;
    const { scenario, clientHosts } = this.task;
    const recorded = this.inputs?.filter(({ time }) => time <= atUs);
    const inputs = recorded && inputsForReplay(recorded, inputSourceId(scenario, neighbours), atUs);
    this.inputs = undefined;
    this.post({ kind: 'timeline-over', peers: inputs && { inputs, neighbours, clientHosts } });
  }

  /**
   * Opens the local ports, and posts `ready`. `at` is the local port, where 0 picks a free one. `forwards` are the ports
   * that the user forwards explicitly. A TLS port gets no extra listener if it is one of those, or also accepts
   * plaintext.
   */
  private async openListeners(): Promise<void> {
    const { ports, forwards = [], clientHosts = [], web, tls } = this.task;
    const plaintext = this.api!.ports.filter(({ host }) => !tls?.tlsOnlyHosts.includes(host));
    const clientPorts = plaintext.map(({ host, port }) => ({
      host,
      port,
      at: ports[host] ?? ANY_FREE_PORT,
    }));
    const gate = this.gateway.lanes.get(this.clientLane)!;
    const isForwarded = (port: TlsPort) => forwards.some((forward) => isSamePort(forward, port));
    const tlsPorts = (tls?.ports ?? []).filter((port) => !(port.isShared || isForwarded(port)));
    const [clients, secure, forwarded] = await Promise.all([
      gate.listen(clientPorts),
      gate.listen(tlsPorts.map(({ host, port }) => ({ host, port, at: ANY_FREE_PORT }))),
      gate.listen(forwards),
    ]);
    const hostEndpoints = await Promise.all(
      clientHosts.map((host) => this.listenFor(host, plaintext)),
    );

    if (web) {
      this.gateway.on('listening', () => void this.openWeb().catch(this.fail));
      await this.openWeb();
    }
    this.post({
      kind: 'ready',
      endpoints: { clients, secure, forwards: forwarded, ofHosts: hostEndpoints },
    });
  }

  /** Opens free ports whose connections originate on the host. */
  private async listenFor(host: string, plaintext: ServedRunApi['ports']): Promise<HostEndpoints> {
    const gate = this.gateway.createStandInGate(standInName(host, CLIENT_STAND_IN.name), host);
    const listen = (ports: ServedRunApi['ports']) =>
      gate.listen(ports.map(({ host, port }) => ({ host, port, at: ANY_FREE_PORT })));
    const tlsPorts = (this.task.tls?.ports ?? []).filter(({ isShared }) => !isShared);
    return { host, clients: await listen(plaintext), secure: await listen(tlsPorts) };
  }

  /** Opens the web ports of daemons that have started since the last call. */
  private openWeb(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.deferred.push(() => void this.openNewWeb().then(resolve, reject));
    });
  }

  private async openNewWeb(): Promise<void> {
    const nameOf = ({ daemon, host }: WebPort) => `${daemon} ${host}`;
    const pages = this.api!.webPorts().filter(
      (page) => !this.forwardedWebDaemons.has(nameOf(page)),
    );
    if (pages.length === 0) return;
    for (const page of pages) this.forwardedWebDaemons.add(nameOf(page));
    const endpoints = await this.gateway.lanes.get(this.clientLane)!.listenWeb(pages);
    this.post({ kind: 'web', endpoints });
  }

  private readonly fail = (error: unknown): void => {
    this.listenError = error;
    this.stop('stop');
  };

  private onMessage(message: MainMessage): void {
    if (!('id' in message)) return this.stop(message.ask);
    if (message.ask === 'step') {
      this.stepRequestIds.push(message.id);
      const body = ['step', message.step as unknown as PlainValue];
      return this.clock.push({ to: TIMELINE_LANE, body });
    }
    if (!this.api) return void this.queued.push(message);
    const query = createQueries(this.api, this.task.scenario, this.clock)[message.name];
    this.answer(message.id, Reflect.apply(query, undefined, message.args));
  }

  private stop(kind: StopKind): void {
    for (let at = 0; at <= this.neighbours.length; at++) {
      this.clock.push(outsideInput(this.clientLane + at, { kind: 'stop' }));
    }
    this.clock.push({ to: TIMELINE_LANE, body: [kind] });
  }

  private answer(id: number, answer: unknown): void {
    this.post({ kind: 'answer', id, answer });
  }

  private post(message: ServeMessage): void {
    this.task.port.postMessage(message);
  }
}
