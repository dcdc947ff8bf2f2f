/** Runs hosts in this thread: all of them in an inline run, or the share of one host thread. */

import type { HostProbe } from '../simulator/host/control/control.ts';
import type { Machine } from '../simulator/host/machine.ts';
import type { PlainValue } from '../simulator/kernel/codec.ts';
import type { Executor, WindowRequest, WindowResult } from '../simulator/kernel/executor.ts';
import type { LaneMessage } from '../simulator/kernel/message.ts';
import { takeWindowResult } from './outside-executor.ts';

export class InlineExecutor implements Executor {
  private readonly byLane: ReadonlyMap<number, Machine>;
  /** The machine that runs now or ran last. Only one runs at a time. */
  private latest: Machine | undefined;

  constructor(readonly machines: readonly Machine[]) {
    this.byLane = new Map(machines.map((machine) => [machine.lane.index, machine]));
  }

  async start(): Promise<readonly WindowResult[]> {
    return this.machines.map((machine) => takeWindowResult(machine.lane));
  }

  window(
    requests: readonly WindowRequest[],
  ): readonly WindowResult[] | Promise<readonly WindowResult[]> {
    const results: WindowResult[] = [];
    for (let at = 0; at < requests.length; at++) {
      const machine = this.take(requests[at]!);
      const running = machine.lane.run(requests[at]!.end);
      if (running) return this.windowAsync(requests, at, running, results);
      results.push(takeWindowResult(machine.lane));
    }
    return results;
  }

  async step(lane: number, inbox: readonly LaneMessage[]): Promise<WindowResult> {
    const machine = this.take({ lane, inbox });
    await machine.lane.step();
    return takeWindowResult(machine.lane);
  }

  inspect(lane: number, probe: PlainValue): PlainValue {
    return this.byLane.get(lane)!.control.answer(probe as unknown as HostProbe);
  }

  async stop(): Promise<void> {
    for (const { table } of this.machines)
      for (const process of table.living.values()) process.release?.();
  }

  get active(): Machine | undefined {
    return this.latest?.lane.current ? this.latest : undefined;
  }

  /** Finishes a look-ahead window asynchronously, starting at the first lane that had to await a program. */
  private async windowAsync(
    requests: readonly WindowRequest[],
    from: number,
    running: Promise<void>,
    results: WindowResult[],
  ): Promise<readonly WindowResult[]> {
    await running;
    results.push(takeWindowResult(this.byLane.get(requests[from]!.lane)!.lane));

    for (let at = from + 1; at < requests.length; at++) {
      const machine = this.take(requests[at]!);
      const more = machine.lane.run(requests[at]!.end);
      if (more) await more;
      results.push(takeWindowResult(machine.lane));
    }
    return results;
  }

  private take(request: Omit<WindowRequest, 'end'>): Machine {
    const machine = this.byLane.get(request.lane)!;
    this.latest = machine;
    for (const message of request.inbox) machine.lane.deliver(message);
    return machine;
  }
}
