/** Starts the keepers of a run. The output, exits and poll responses that they report become inputs of the stand-ins. */

import { EventEmitter } from 'node:events';
import { type ClusterPlan, hostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { RealTimeClock } from '../../live/real-time-clock.ts';
import { standInInput } from '../../live/recording/recording.ts';
import { KeeperLink, type KeeperSpawner } from '../../machine/keeper/link.ts';
import type { HealthChange, KeeperEvent } from '../../machine/keeper/protocol.ts';
import type { RealOutput } from '../output/output.ts';
import { OutputFlow } from '../output/output-flow.ts';
import type { PageFile } from '../output/page-file.ts';
import type { ProcessPacer } from './pace.ts';
import type { ProcessTable, StartedProcess } from './process-table.ts';

interface KeeperContext {
  readonly cluster: ClusterPlan;
  readonly clock: RealTimeClock;
  readonly pace: ProcessPacer;
  readonly table: ProcessTable;
  readonly output: RealOutput;
  readonly pageFile: PageFile;
}

/** Its events come before the stand-in learns of them. */
export class Keepers extends EventEmitter<{
  exit: [process: StartedProcess];
  health: [process: StartedProcess, change: HealthChange];
}> {
  /** By the id of the process. */
  private readonly flows = new Map<number, OutputFlow>();

  constructor(private readonly context: KeeperContext) {
    super();
  }

  /** The run ends with an error if the keeper ends before it is told to. */
  start(spawner?: KeeperSpawner): KeeperLink {
    const keeper = new KeeperLink((event) => this.onEvent(event, keeper), spawner);
    void keeper.ended.then(() => {
      if (keeper.isClosed) return;
      this.context.pace.holdFor(async () => Promise.reject(await keeper.endError()));
    });
    return keeper;
  }

  private onEvent(event: KeeperEvent, keeper: KeeperLink): void {
    const { cluster, clock, pace, table, output, pageFile } = this.context;
    const source = table.withId(event.id);
    if (event.kind === 'exited') this.emit('exit', source);
    if (event.kind === 'health') this.emit('health', source, event);

    const input = { ...output.admit(event, source, clock.wall()), pid: source.pid };
    const arrival = standInInput(hostPlan(cluster, source.host).index, source.name, input);
    if (input.kind === 'printed' && this.flows.get(event.id)?.isFlooding) {
      pageFile.storeLines(input);
      pace.floodInputs.add(arrival.body as object);
    }
    clock.push(arrival);

    if (event.kind === 'printed' && event.wantsReceipt)
      this.flowOf(event.id, keeper).onReceiptRequest(clock.wall());
  }

  private flowOf(id: number, keeper: KeeperLink): OutputFlow {
    const { output, pace } = this.context;
    const sendReceipt = () => {
      if (!keeper.isClosed) void keeper.request({ kind: 'receipt', id });
    };
    return this.flows.getOrInsertComputed(id, () => new OutputFlow(id, output, pace, sendReceipt));
  }
}
