/** Runs the lanes that own OS sockets in this thread, and delegates the simulated hosts to another executor. */

import type { PlainValue } from '../simulator/kernel/codec.ts';
import type { Executor, WindowRequest, WindowResult } from '../simulator/kernel/executor.ts';
import type { Lane } from '../simulator/kernel/lane.ts';
import type { LaneMessage } from '../simulator/kernel/message.ts';

export class SocketLaneExecutor implements Executor {
  private readonly lanes: ReadonlyMap<number, Lane>;

  /** @param lanes must not wait for promises within an event */
  constructor(
    private readonly hosts: Executor,
    lanes: readonly Lane[],
  ) {
    this.lanes = new Map(lanes.map((lane) => [lane.index, lane]));
  }

  async start(): Promise<readonly WindowResult[]> {
    return [...(await this.hosts.start()), ...[...this.lanes.values()].map(takeWindowResult)];
  }

  window(
    requests: readonly WindowRequest[],
  ): readonly WindowResult[] | Promise<readonly WindowResult[]> {
    const socketRequests = requests.filter(({ lane }) => this.lanes.has(lane));
    if (socketRequests.length === 0) return this.hosts.window(requests);
    const hostRequests = requests.filter(({ lane }) => !this.lanes.has(lane));
    // Run the socket lanes first, since a host that awaits within an event blocks the network in this thread.
    const socketResults = socketRequests.map((request) => this.run(request));
    const hostResults = hostRequests.length > 0 ? this.hosts.window(hostRequests) : [];
    if (hostResults instanceof Promise)
      return hostResults.then((resolved) => [...resolved, ...socketResults]);
    return [...hostResults, ...socketResults];
  }

  async step(index: number, inbox: readonly LaneMessage[]): Promise<WindowResult> {
    const lane = this.lanes.get(index);
    if (!lane) return this.hosts.step!(index, inbox);
    for (const message of inbox) lane.deliver(message);
    void lane.step();
    return takeWindowResult(lane);
  }

  inspect(lane: number, probe: PlainValue): PlainValue | Promise<PlainValue> {
    return this.lanes.has(lane) ? null : (this.hosts.inspect?.(lane, probe) ?? null);
  }

  stop(): Promise<void> {
    return this.hosts.stop();
  }

  private run({ lane: index, end, inbox }: WindowRequest): WindowResult {
    const lane = this.lanes.get(index)!;
    for (const message of inbox) lane.deliver(message);
    lane.run(end);
    return takeWindowResult(lane);
  }
}

/** Collects a lane's output at the end of a look-ahead window. */
export function takeWindowResult(lane: Lane): WindowResult {
  return {
    lane: lane.index,
    next: lane.next,
    fired: lane.fired,
    outbox: lane.takeOutbox(),
    trace: lane.takeTrace(),
    detail: lane.detail,
  };
}
