/** A finished run of a scenario: its result, its events, and its report. */

import type { TraceEvent } from '../../core/plugin/declarations/define.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import type { CallLog, LoggedCall } from '../../core/result/call-log.ts';
import type { Failure } from '../../core/result/failure.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import { type RunVerdict, verdictOf } from '../../core/result/verdict.ts';
import { RULES } from '../../core/rules/catalogue.ts';
import { provesNothing } from '../../core/runner/verdict/verdict.ts';
import { drawFailure } from '../../report/failure/failure.ts';
import { formatRunFacts, placedText, runNotes } from '../../report/outcome.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { fitLines } from '../../report/text/fit.ts';
import { type Style, styleFor } from '../../report/text/style.ts';
import { transcript } from '../../report/transcript.ts';
import { type CallQuery, queryCalls } from './calls.ts';
import type { EventsOf, PlayedEvent } from './events.ts';
import type { GivenPlugin } from './object-plugins.ts';

/** Options for the report. Default: no colours and unlimited width. */
export interface DrawOptions {
  readonly colour?: boolean;
  readonly columns?: number;
}

export interface RunData {
  readonly result: ScenarioResult;
  readonly trace: readonly TraceEvent[];
  readonly calls?: CallLog | undefined;
  /** Full names of all events that the loaded plugins declare. */
  readonly kinds: readonly string[];
  readonly warnings?: readonly Problem[];
  /** General remarks, which only the report shows. */
  readonly notes?: readonly string[];
  /** The files and models whose secrets are masked in reports and errors. */
  readonly inputs?: readonly unknown[];
  readonly readFile: (file: string) => string | undefined;
}

/** The run does not match the test's expectation. The message contains the formatted failure. */
export class UnexpectedResult extends Error {
  constructor(
    message: string,
    readonly result: ScenarioResult,
  ) {
    super(message);
    this.name = 'UnexpectedResult';
  }
}

/** A finished run, with its result and events. */
export class PlayedRun<P extends readonly GivenPlugin[] = readonly []> {
  /** The data that reporters get, but with secrets unmasked, so that tests can assert on any output. */
  readonly result: ScenarioResult;
  /** All events of the run in merged order. */
  readonly trace: readonly TraceEvent[];
  readonly #data: RunData;

  constructor(parts: RunData) {
    this.#data = parts;
    this.result = parts.result;
    this.trace = parts.trace;
  }

  get name(): string {
    return this.result.name;
  }

  /** `unknown` if the run has neither proved nor refuted its claim. */
  get verdict(): RunVerdict {
    return verdictOf(this.result);
  }

  get passed(): boolean {
    return this.result.passed;
  }

  /** The reason given under `skip`, if the scenario was skipped. */
  get skipped(): string | undefined {
    return this.result.skipped;
  }

  get failure(): Failure | undefined {
    return this.result.failure;
  }

  /** The warnings about the scenario's files, as `quorate validate` prints them, and about its plugins' code. */
  get warnings(): readonly Problem[] {
    return this.#data.warnings ?? [];
  }

  get seed(): number {
    return this.result.seed;
  }

  /** The hash of the trace. It is identical for the same files and seed, on any machine and with any executor. */
  get traceHash(): string {
    return this.result.traceHash;
  }

  get steps(): readonly StepResult[] {
    return this.result.steps;
  }

  get virtualTimeMs(): number {
    return this.result.virtualTimeMs;
  }

  /**
   * Returns the events of a kind, oldest first. A short name selects a typed event of a plugin passed to `play`.
   * `plugin/name` selects an event of any plugin. @throws RangeError for unknown kinds
   */
  events<K extends keyof EventsOf<P> & string>(kind: K): readonly PlayedEvent<EventsOf<P>[K]>[];
  events(kind: `${string}/${string}`): readonly PlayedEvent[];
  events(kind: string): readonly PlayedEvent[] {
    const fullName = this.#fullName(kind);
    return this.trace.filter((event) => event.kind === fullName);
  }

  /** The calls between processes, what the plugins wrote to `console`, and the lines of their events. */
  get callLog(): CallLog {
    return this.#data.calls ?? { calls: [], console: [], events: [] };
  }

  /**
   * Returns the calls that match a filter, oldest first.
   * @throws RangeError if the filter is invalid, or if the log has dropped calls that it might match
   */
  calls(filter: CallQuery = {}): readonly LoggedCall[] {
    return queryCalls(this.callLog, filter);
  }

  /** The report as users see it: session, failure, notes and facts. */
  report(options: DrawOptions = {}): string {
    const { columns } = options;
    const style = styleFor(options.colour ?? false);
    const result = this.#mask().inData(this.result);
    const outcome = result.passed
      ? style.green('passed')
      : style.red(this.verdict === 'fail' ? 'failed' : 'unknown');
    const verdict =
      result.skipped === undefined ? outcome : style.yellow(`skipped: ${result.skipped}`);

    // The warnings about checks are among the notes of the run.
    const warnings = this.#mask()
      .inData(this.warnings)
      .flatMap(({ code, message, at }) => (code in RULES ? [] : { text: message, at }));
    const notes = (this.#data.notes ?? []).map((text) => ({ text, at: undefined }));
    const lines = [
      `   ${style.bold(result.name)}   ${style.dim(result.file)}`,
      ...transcript(result, { style, columns }),
      '',
      ...this.#failure(style, columns),
      ...[...warnings, ...notes, ...runNotes(result, false)].map(
        (note) => ` ${style.yellow('note')}  ${placedText(note)}`,
      ),
      ` ${verdict}  ${formatRunFacts(result).join('   ')}`,
    ];
    return `${fitLines(lines, columns).join('\n')}\n`;
  }

  /** @throws UnexpectedResult with the formatted failure if the scenario failed or was skipped */
  expectPassed(): this {
    const { skipped, failure } = this;
    if (skipped !== undefined) throw this.#unexpected(`${this.name} was skipped: ${skipped}`);
    if (failure) throw this.#unexpected(`\n${this.#failureText()}\n`);
    return this;
  }

  /**
   * Returns the failure. `by` is the expected cause: an invariant's name, or the kind of failure.
   * @throws UnexpectedResult if the scenario passed or failed for another cause, or if it has no verdict, as after a
   * crash or a time-out, unless `by` names that
   */
  expectFailed(by?: string): Failure {
    const { failure } = this;
    const causeSuffix = by === undefined ? '' : ` by \`${by}\``;
    if (this.skipped !== undefined)
      throw this.#unexpected(`${this.name} was skipped: ${this.skipped}`);
    if (!failure) {
      throw this.#unexpected(
        `${this.name} should have failed${causeSuffix}, but passed\n${this.report()}`,
      );
    }

    // A test of a plugin may expect a doubt, but only by its own code.
    const namesDoubt = by === failure.by && (failure.kind === 'strict' || provesNothing(failure));
    const isUnproved = by === undefined ? this.verdict === 'unknown' : failure.isUnknown;
    if (isUnproved && !namesDoubt) {
      const message = `${this.name} should have failed, but ended without a verdict, by \`${failure.by}\``;
      throw this.#unexpected(`${message}\n\n${this.#failureText()}\n`);
    }
    if (by !== undefined && failure.by !== by && failure.kind !== by) {
      const message = `${this.name} should have failed${causeSuffix}, but failed by \`${failure.by}\``;
      throw this.#unexpected(`${message}\n\n${this.#failureText()}\n`);
    }
    return failure;
  }

  #failure(style: Style, columns: number | undefined): string[] {
    const mask = this.#mask();
    const readFile = mask.reader(this.#data.readFile);
    const lines = drawFailure(mask.inData(this.result), { style, columns, readFile });
    return lines.length === 0 ? [] : [...lines, ''];
  }

  #mask(): SecretMask {
    return new SecretMask(...(this.#data.inputs ?? []));
  }

  #failureText(): string {
    return this.#failure(styleFor(false), undefined).join('\n').trimEnd();
  }

  /** Creates the error, with a stack trace that starts at the test. */
  #unexpected(message: string): UnexpectedResult {
    const error = new UnexpectedResult(message, this.#mask().inData(this.result));
    Error.captureStackTrace(error, this.expectPassed);
    return error;
  }

  #fullName(kind: string): string {
    const { kinds } = this.#data;
    if (kinds.includes(kind)) return kind;
    const matchingKinds = kinds.filter((candidate) => candidate.endsWith(`/${kind}`));
    if (matchingKinds.length === 1) return matchingKinds[0]!;
    if (matchingKinds.length > 1)
      throw new RangeError(
        `the event \`${kind}\` is ambiguous; use ${formatList(matchingKinds, 'or')}`,
      );
    const shortNames = kinds.map((full) => full.slice(full.indexOf('/') + 1));
    const suggestion = didYouMean(kind, kind.includes('/') ? kinds : shortNames);
    const hint = suggestion ?? `there are ${formatList(kinds, 'and', 30)}`;
    throw new RangeError(`no plugin of this run declares an event \`${kind}\`; ${hint}`);
  }
}
