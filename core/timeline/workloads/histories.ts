/** Records the operation histories of workloads that have a data model, and checks them after the run. */

import type { Message } from '../../base/errors/message.ts';
import { QuorateError } from '../../base/errors/quorate-error.ts';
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
import type { FailureDraft } from '../failure-draft.ts';
import type { RunContext } from '../run-context.ts';
import type { FaultState } from '../view/fault-state.ts';
import { HistoryAuditor } from './audit/auditor.ts';
import { judgeCollection } from './collection-verdict.ts';
import { GrowingHistory } from './growing-history.ts';
import { uncheckedHistory } from './no-verdict.ts';
import { ASKED_PREFIX, FINAL_READ, noteOf, SERVER_PREFIX, WORKLOAD_KIND } from './operations.ts';
import { effectiveOperations, type HistoryVerdict, type RecordedOperation } from './recorded.ts';
import { judgeBySearch } from './search-verdict.ts';

interface History {
  readonly workload: WorkloadModel;
  readonly model: Model | CollectionModel;
  /** By process and id. */
  readonly operations: Map<string, RecordedOperation>;
  readonly growing: GrowingHistory;
  /** Kept until another operation is recorded. */
  verdict?: HistoryVerdict | undefined;
}

export class WorkloadHistories {
  /** The results by workload name, filled in by {@link check}. */
  private readonly results = new Map<string, HistoryResult>();
  private readonly histories = new Map<string, History>();
  private auditor: HistoryAuditor | undefined;
  /** Set it before the first operation, to enable {@link isSuspect}. */
  checksWhileGrowing = false;

  constructor(private readonly context: RunContext & { readonly faultState: FaultState }) {}

  /** Loads the models, before the run. @throws QuorateError history/no-model, plugin/threw */
  async open(): Promise<void> {
    const { scenario, timeline } = this.context;
    for (const workload of scenario.workloads) {
      const model = await this.modelOf(workload);
      if (!model) continue;

      const growing = new GrowingHistory(model);
      this.histories.set(workload.name, { workload, model, operations: new Map(), growing });
    }
    if (this.histories.size === 0) return;

    this.auditor = new HistoryAuditor(this.context);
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

  /** Whether a history already looks wrong. */
  get isSuspect(): boolean {
    return [...this.histories.values()].some(({ growing }) => growing.isSuspect);
  }

  observeDirtyReads(): void {
    for (const history of this.histories.values()) {
      const { workload, model } = history;
      if (!isCollectionModel(model)) continue;

      const { dirtyValues } = this.verdictOf(history);
      this.context.observe(
        { kind: 'collection-checked', dirtyValues },
        { title: workload.name, at: workload.at },
      );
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

  /** Notes what the histories do not show about the faults and the recovery. Call after the final reads. */
  audit(stoppedUsOf: (workload: string) => number | undefined): void {
    for (const [name, history] of this.histories) {
      this.auditor?.observe({
        workload: history.workload,
        operations: [...history.operations.values()],
        stoppedUs: stoppedUsOf(name),
        hasPatientFinalReads: isCollectionModel(history.model),
        isWrite: ({ begin }) => this.isWrite(begin),
        hasFailed: () => this.verdictOf(history).failure !== undefined,
      });
    }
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
    this.record(history, idOf(begin), {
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
    const outcome = end.data.end;
    const answer = outcome === 'acknowledged' && this.answerTo(operation, end);
    this.record(history, idOf(end), { ...operation, end, outcome, ...answer });
  }

  private record(history: History, id: string, operation: RecordedOperation): void {
    history.verdict = undefined;
    history.operations.set(id, operation);
    if (this.checksWhileGrowing) history.growing.record(id, operation);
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
