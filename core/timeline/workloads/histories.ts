/** Records the operation histories of workloads that have a data model, and checks them after the run. */

import type { Message } from '../../base/errors/message.ts';
import { QuorateError } from '../../base/errors/quorate-error.ts';
import { groupBy } from '../../base/util/lists.ts';
import {
  type CollectionModel,
  isCollectionModel,
  isCollectionName,
} from '../../plugin/history/collections/types.ts';
import type { Model } from '../../plugin/history/model.ts';
import { MODELS } from '../../plugin/history/models.ts';
import { MODEL_OPERATIONS } from '../../plugin/workload/operations.ts';
import type { HistoryResult, WorkloadResult } from '../../result/result.ts';
import type { WorkloadModel } from '../../scenario/model.ts';
import type { RecordOf } from '../../simulator/kernel/trace.ts';
import type { FailureDraft } from '../outcome.ts';
import type { RunContext } from '../run-context.ts';
import type { FaultState } from '../view/fault-state.ts';
import { judgeCollection } from './collection-verdict.ts';
import { uncheckedHistory } from './no-verdict.ts';
import { ASKED_PREFIX, FINAL_READ, noteOf, SERVER_PREFIX, WORKLOAD_KIND } from './operations.ts';
import { effectiveOperations, type HistoryVerdict, type RecordedOperation } from './recorded.ts';
import { judgeBySearch } from './search-verdict.ts';

interface History {
  readonly workload: WorkloadModel;
  readonly model: Model | CollectionModel;
  /** By process and id. */
  readonly operations: Map<string, RecordedOperation>;
  /** Kept until another operation is recorded. */
  verdict?: HistoryVerdict | undefined;
}

export class WorkloadHistories {
  /** The results by workload name, filled in by {@link check}. */
  private readonly results = new Map<string, HistoryResult>();
  private readonly histories = new Map<string, History>();

  constructor(private readonly context: RunContext & { readonly faultState: FaultState }) {}

  /** Loads the models, before the run. @throws QuorateError history/no-model, plugin/threw */
  async open(): Promise<void> {
    const { scenario, timeline } = this.context;
    for (const workload of scenario.workloads) {
      const model = await this.modelOf(workload);
      if (model) this.histories.set(workload.name, { workload, model, operations: new Map() });
    }
    if (this.histories.size === 0) return;
    timeline.on(WORKLOAD_KIND.begun, (record) => this.onBegun(record));
    timeline.on(WORKLOAD_KIND.ended, (record) => this.onEnded(record));
  }

  /** Returns the earliest violation, or else a failure for a history without a verdict. `endTime` is in microseconds. */
  check(endTime: number): FailureDraft | undefined {
    const failures = [...this.histories.values()].flatMap((history) => {
      const { result, failure } = this.verdictOf(history);
      this.results.set(history.workload.name, result);
      return failure ? { time: endTime, ...failure, at: history.workload.at } : [];
    });
    const rank = ({ kind }: FailureDraft) => (kind === 'invariant' ? 0 : 1);
    return failures.sort((a, b) => rank(a) - rank(b) || a.time - b.time)[0];
  }

  /** Notes the values that clients have read, and that no final read has. */
  noteDirtyReads(): void {
    for (const history of this.histories.values()) {
      const { workload, model } = history;
      const values = isCollectionModel(model) && this.verdictOf(history).dirtyValues;
      if (!values) continue;

      const noted = { ...workload, title: workload.name };
      this.context.notes.add('check/dirty-read', { values }, noted, []);
    }
  }

  /** Whether the operation that begins with this event changes data. Undefined if the model does not know. */
  isWrite({ data }: RecordOf<'workload/begun'>): boolean | undefined {
    const model = this.histories.get(data.workload)?.model;
    if (!model || data.input === undefined) return undefined;

    const input = JSON.parse(data.input);
    if (isCollectionModel(model)) return input?.op !== 'read';
    try {
      const isRead = model.isRead?.(input);
      return isRead === undefined ? undefined : !isRead;
    } catch {
      // The check of the history reports a model that throws.
      return undefined;
    }
  }

  addTo(result: WorkloadResult): WorkloadResult {
    const history = this.results.get(result.name);
    return history ? { ...result, history } : result;
  }

  /** Everything recorded so far, including failed and open operations. */
  get recorded(): { name: string; model: History['model']; operations: RecordedOperation[] }[] {
    return [...this.histories].map(([name, { model, operations }]) => ({
      name,
      model,
      operations: [...operations.values()],
    }));
  }

  has(workload: string): boolean {
    return this.histories.has(workload);
  }

  /** Returns how many acknowledged writes are missing, or why that is unknown. */
  countLost(workload: string): number | Message {
    return this.verdictOf(this.histories.get(workload)!).lost;
  }

  /** Notes a running server that neither answered nor refused its last read of a key: it may have lost anything. */
  noteUnreadServers(): void {
    for (const { workload, model, operations } of this.histories.values()) {
      if (!isCollectionModel(model)) continue;

      const finalReads = [...operations.values()].filter(({ isFinal }) => isFinal);
      const unread = groupBy(finalReads, ({ server, input }) => JSON.stringify([server, input]))
        .map((attempts) => attempts.at(-1)!)
        .find(({ outcome, server }) => outcome === 'unknown' && this.hasRunningDaemon(server));
      if (!unread) continue;

      const facts = { server: unread.server!, why: String(unread.end!.data.why) };
      this.context.notes.add(
        'check/unread-server',
        facts,
        { ...workload, title: workload.name },
        [],
      );
    }
  }

  private hasRunningDaemon(host: string | undefined): boolean {
    const { scenario, view } = this.context;
    const roles = scenario.cluster.hosts.find(({ name }) => name === host)?.roles ?? [];
    return roles.some((role) => view.running(role, host).some(({ stopped }) => !stopped));
  }

  private async modelOf({
    workload,
    options,
  }: WorkloadModel): Promise<History['model'] | undefined> {
    const declared = this.context.registry.workloads.get(workload)!.definition.model;
    if (declared === undefined) return undefined;
    const modelOrName = typeof declared === 'function' ? await declared(options) : declared;
    if (isCollectionName(modelOrName)) return { collection: modelOrName };
    if (isCollectionModel(modelOrName)) return modelOrName;
    const model: Model | undefined =
      typeof modelOrName === 'string' ? MODELS[modelOrName] : modelOrName;
    if (typeof model?.init === 'function' && typeof model.step === 'function') return model;
    const builtIn = Object.keys(MODEL_OPERATIONS).join(', ');
    throw new QuorateError('history/no-model', { workload, builtIn });
  }

  private verdictOf(history: History): HistoryVerdict {
    history.verdict ??= this.judge(history);
    return history.verdict;
  }

  private judge({ workload: { name }, model, operations }: History): HistoryVerdict {
    const recorded = [...operations.values()];
    try {
      return isCollectionModel(model)
        ? judgeCollection(name, model, recorded)
        : judgeBySearch(name, model, recorded, this.context.timeline.lane.progress);
    } catch (thrown) {
      const parameters = { workload: name, why: String(thrown) };
      const error = new QuorateError('history/model-threw', parameters, (thrown as Error)?.stack);
      return uncheckedHistory(error, effectiveOperations(recorded).length);
    }
  }

  private onBegun(begin: RecordOf<'workload/begun'>): void {
    const { data, lane, time } = begin;
    const history = this.histories.get(data.workload);
    if (!history || data.input === undefined) return;
    history.verdict = undefined;
    history.operations.set(idOf(begin), {
      client: `${this.context.view.hostOf(lane)}/${data.client}`,
      input: JSON.parse(data.input),
      startMs: time / 1_000,
      server: noteOf(begin, ASKED_PREFIX),
      isFinal: begin.awaits.includes(FINAL_READ),
      begin,
    });
  }

  private onEnded(end: RecordOf<'workload/ended'>): void {
    const history = this.histories.get(end.data.workload);
    const operation = history?.operations.get(idOf(end));
    if (!history || !operation) return;
    history.verdict = undefined;
    const outcome = end.data.end;
    const answer = outcome === 'acknowledged' && this.answerTo(operation, end);
    history.operations.set(idOf(end), { ...operation, end, outcome, ...answer });
  }

  private answerTo(
    { server }: RecordedOperation,
    end: RecordOf<'workload/ended'>,
  ): Partial<RecordedOperation> {
    const { data, time, lane } = end;
    const { view, faultState } = this.context;
    const sender = noteOf(end, SERVER_PREFIX);
    const faults = [...faultState.active.values()].filter(({ beganAt }) => beganAt <= time);
    return {
      output: data.output === undefined ? undefined : JSON.parse(data.output),
      endMs: time / 1_000,
      // An adapter on the client's own host only passes the answer on.
      answeredBy: server !== undefined && sender === view.hostOf(lane) ? undefined : sender,
      faults: faults.map(({ title }) => title),
    };
  }
}

function idOf({ lane, pid, data }: RecordOf<'workload/begun' | 'workload/ended'>): string {
  return `${lane}/${pid}/${data.id}`;
}
