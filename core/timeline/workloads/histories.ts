/** Records the operation histories of workloads that have a data model, and checks linearizability after the run. */

import { type Message, msg } from '../../base/errors/message.ts';
import { QuorateError } from '../../base/errors/quorate-error.ts';
import type { MissingEvidence } from '../../plugin/history/evidence.ts';
import { countLostWrites } from '../../plugin/history/lost-writes.ts';
import { MODELS } from '../../plugin/history/models.ts';
import { valueKey } from '../../plugin/history/value-key.ts';
import {
  type CheckResult,
  type Counterexample,
  checkLinearizable,
  type HistoryOperation,
  type Model,
} from '../../plugin/history.ts';
import type { WorkloadModel } from '../../scenario/model.ts';
import type { HistoryResult, ShownOperation, WorkloadResult } from '../../scenario/result.ts';
import { truncate } from '../../scenario/validate/shape.ts';
import type { ProgressListener } from '../../simulator/kernel/lane.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { FailureDraft } from '../outcome.ts';
import type { RunContext } from '../run-context.ts';
import { SERVER_PREFIX, WORKLOAD_KIND } from './operations.ts';

const MAX_VALUE_LENGTH = 60;

interface Recorded extends HistoryOperation {
  readonly begin: TraceRecord;
  /** Set only if the operation was acknowledged. */
  readonly end?: TraceRecord;
}

interface History {
  readonly workload: WorkloadModel;
  readonly model: Model;
  /** The operations, keyed by process and id. Failed operations are removed, since they had no effect. */
  readonly operations: Map<string, Recorded>;
  /** The result of the search, until another operation is recorded. */
  checked?: CheckResult | undefined;
}

export class WorkloadHistories {
  /** The results by workload name, filled in by {@link check}. */
  private readonly results = new Map<string, HistoryResult>();
  private readonly histories = new Map<string, History>();

  constructor(private readonly context: RunContext) {}

  /** Loads the models, before the run. @throws QuorateError history/no-model, plugin/threw */
  async open(): Promise<void> {
    const { scenario, registry, timeline } = this.context;
    for (const workload of scenario.workloads) {
      const given = registry.workloads.get(workload.workload)!.definition.model;
      if (given === undefined) continue;
      const named = typeof given === 'function' ? await given(workload.options) : given;
      const model: Model | undefined = typeof named === 'string' ? MODELS[named] : named;
      if (typeof model?.init !== 'function' || typeof model.step !== 'function') {
        const builtIn = Object.keys(MODELS).join(', ');
        throw new QuorateError('history/no-model', { workload: workload.workload, builtIn });
      }
      this.histories.set(workload.name, { workload, model, operations: new Map() });
    }
    if (this.histories.size === 0) return;
    timeline.on(WORKLOAD_KIND.begun, (record) => this.began(record));
    timeline.on(WORKLOAD_KIND.ended, (record) => this.ended(record));
  }

  /** Returns the earliest violation, or else a failure for a history without a verdict. `endTime` is in microseconds. */
  check(endTime: number): FailureDraft | undefined {
    const failures = [...this.histories.values()].flatMap(
      (history) => this.checkOne(history, endTime) ?? [],
    );
    const rank = ({ kind }: FailureDraft) => (kind === 'invariant' ? 0 : 1);
    return failures.sort((a, b) => rank(a) - rank(b) || a.time - b.time)[0];
  }

  addTo(result: WorkloadResult): WorkloadResult {
    const history = this.results.get(result.name);
    return history ? { ...result, history } : result;
  }

  has(workload: string): boolean {
    return this.histories.has(workload);
  }

  /**
   * Returns how many acknowledged writes are missing, or why that is unknown. Only a linearizable history shows that
   * there are none: any other may have lost a write that a later one has replaced.
   */
  countLost(workload: string): number | Message {
    const history = this.histories.get(workload)!;
    const undecided = msg`[history-has-no-verdict] its history could not be checked`;
    try {
      const { linearizable, vacuous } = this.search(history);
      if (linearizable)
        return vacuous ? msg`[history-proves-nothing] its history proves nothing` : 0;
      const lost = countLostWrites(history.model, [...history.operations.values()]);
      if (lost) return lost;
      return linearizable === false
        ? msg`[history-hides-losses] its history is not linearizable, and does not show how many writes are missing`
        : undecided;
    } catch {
      // `check` reports the error of the model.
      return undecided;
    }
  }

  private search(history: History): CheckResult {
    const model = withWatchdog(history.model, this.context.timeline.lane.progress);
    history.checked ??= checkLinearizable(model, [...history.operations.values()]);
    return history.checked;
  }

  private began(begin: TraceRecord): void {
    const { data, lane, time } = begin;
    const history = this.histories.get(String(data.workload));
    if (!history || data.input === undefined) return;
    history.checked = undefined;
    history.operations.set(idOf(begin), {
      client: `${this.context.view.hostOf(lane)}/${data.client}`,
      input: JSON.parse(String(data.input)),
      startMs: time / 1_000,
      begin,
    });
  }

  private ended(end: TraceRecord): void {
    const { data, time } = end;
    const history = this.histories.get(String(data.workload));
    const operation = history?.operations.get(idOf(end));
    if (!history || !operation) return;
    const { operations } = history;
    history.checked = undefined;
    if (data.end === 'failed') operations.delete(idOf(end));
    if (data.end !== 'acknowledged') return;
    const output = data.output === undefined ? undefined : JSON.parse(String(data.output));
    operations.set(idOf(end), { ...operation, output, endMs: time / 1_000, end });
  }

  private checkOne(history: History, endTime: number): FailureDraft | undefined {
    const { workload, operations } = history;
    const { name, at } = workload;
    const noVerdict = ({ code, message, hint, detail }: QuorateError): FailureDraft => {
      return { kind: code, message, hint, detail, at, exit: 3, time: endTime };
    };
    this.results.set(name, { operations: operations.size, linearizable: undefined });
    try {
      const { linearizable, counterexample, vacuous } = this.search(history);
      if (vacuous) return { ...missingEvidenceFailure(name, vacuous), at, exit: 1, time: endTime };
      this.results.set(name, { operations: operations.size, linearizable });
      if (counterexample) return { ...linearizabilityFailure(name, counterexample), at };
      if (linearizable) return undefined;
      return noVerdict(new QuorateError('history/undecided', { workload: name }));
    } catch (error) {
      const parameters = { workload: name, why: String(error) };
      const stack = (error as Error)?.stack;
      return noVerdict(new QuorateError('history/model-threw', parameters, stack));
    }
  }
}

function idOf({ lane, pid, data }: TraceRecord): string {
  return `${lane}/${pid}/${data.id}`;
}

/** Wraps a model to report progress on each step, so that the watchdog catches a hung step but allows a long search. */
function withWatchdog(model: Model, progress: ProgressListener | undefined): Model {
  if (Object.values<Model>(MODELS).includes(model)) return model;
  let calls = 0;
  return {
    init: () => model.init(),
    keyOf: (input) => model.keyOf?.(input),
    isRead: (input) => model.isRead?.(input),
    specialize: (operations) => model.specialize?.(operations),
    step(state, input, output) {
      progress?.enter(0, -1, 'the model of a workload', ++calls);
      try {
        return model.step(state, input, output);
      } finally {
        progress?.leave();
      }
    },
  };
}

function linearizabilityFailure(
  workload: string,
  { operation, before }: Counterexample,
): Omit<FailureDraft, 'at'> {
  const impossible = displayOperation(operation);
  const end = (operation as Recorded).end!;
  const { what, output } = impossible;
  return {
    kind: 'invariant',
    by: 'linearizability',
    message: msg`[history-not-linearizable] the history of \`${workload}\` is not linearizable`,
    expected: msg`[each-operation-takes] Each operation takes effect at one moment between its start and its end`,
    actual: msg`[no-order-operations] no order of the operations allows \`${what}${output === undefined ? '' : ` → ${output}`}\``,
    history: [
      ...before.map(({ operation, state }) => ({
        ...displayOperation(operation),
        state: formatValue(state),
      })),
      impossible,
    ],
    about: end,
    exit: 1,
    time: end.time,
  };
}

function missingEvidenceFailure(
  workload: string,
  missing: MissingEvidence,
): Pick<FailureDraft, 'kind' | 'message' | 'hint'> {
  const kind = `history/${missing}`;
  if (missing === 'no-write') {
    return {
      kind,
      message: msg`[history-no-write] no write of \`${workload}\` succeeded, so its history proves nothing`,
      hint: msg`[history-no-write-hint] Check that the service accepts these writes, and that the timeline is long enough for one to complete.`,
    };
  }
  return {
    kind,
    message: msg`[history-no-read] no read of \`${workload}\` was answered, so its history proves nothing`,
    hint: msg`[history-no-read-hint] Read the data back, and pass the result to \`acknowledged\`.`,
  };
}

function displayOperation(operation: HistoryOperation): ShownOperation {
  const { client, begin, end, output, startMs, endMs } = operation as Recorded;
  const what = String(begin.data.what);
  const server = end?.awaits[0]?.slice(SERVER_PREFIX.length);
  // A workload that names a server itself may have been redirected from it.
  const isNamed = server === undefined || what.split(/[\s:]/).includes(server);
  return {
    client: String(client),
    what: isNamed ? what : `${what} ${what.includes(' at ') ? 'from' : 'at'} ${server}`,
    output: output === undefined ? undefined : formatValue(output),
    startMs,
    endMs,
  };
}

function formatValue(value: unknown): string {
  return truncate(valueKey(value), MAX_VALUE_LENGTH);
}
