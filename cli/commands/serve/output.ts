/** Prints the course of `quorate serve` in order. With a guest, stdout is the guest's, and sent steps are not shown. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { RunNotice } from '../../../core/runner/run-notice.ts';
import type { ServedSession } from '../../../features/interactive/served-session.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { ReportedError } from '../../../report/reporter.ts';
import { fittedText } from '../../../report/text/fit.ts';
import { formatNote, styleForStream } from '../../../report/text/style.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { NoticePrinter } from '../../output/notices.ts';
import { fileReader } from '../../output/outputs.ts';
import { warningNotes } from '../../output/warning-notes.ts';
import type { ServeFlags } from './flags.ts';
import {
  formatReadyJson,
  formatSentFailures,
  formatServedStep,
  formatServeInfo,
  formatServeResult,
  formatStoppedTimelinePassed,
  formatTimelinePassed,
  formatVerdictJson,
  formatWebRow,
  type ServeInfo,
  type TextFormat,
} from './format.ts';
import type { Guest } from './guest.ts';

/** The verdict of a timeline whose notes do not count. */
const NOT_STRICT = { passed: true, isStrict: false, vacuous: [] };
const VERDICT_FOLLOWS =
  'The checks of the timeline have held. Its verdict follows when the cluster stops.';

export class ServeOutput {
  private readonly stream: NodeJS.WriteStream;
  private readonly format: TextFormat;
  private readonly notices: NoticePrinter;
  private readonly startEnded = Promise.withResolvers<void>();
  /** Chains pending output, so that it is printed in order and after the server's addresses. */
  private printed = this.startEnded.promise;
  private printedWebPorts = 0;
  private isVerdictPrinted = false;
  /** While the cluster is in use, its steps say what happens. */
  private isInUse = false;

  constructor(
    private readonly session: ServedSession,
    private readonly flags: ServeFlags,
    private readonly guest: Guest | undefined,
  ) {
    this.stream = guest?.isCommand ? process.stderr : process.stdout;
    const style = styleForStream(flags.color, this.stream);
    this.format = { style, columns: this.stream.columns || undefined };
    this.notices = new NoticePrinter(session.mask.inData(session.loaded.scenario.name));
  }

  onNotice(notice: RunNotice): void {
    if (this.isInUse && notice.kind !== 'watches') return;
    this.notices.add(this.session.mask.inData(notice));
    this.notices.start();
  }

  /** @param info undefined if the cluster cannot be used */
  onStartEnded(info: ServeInfo | undefined): void {
    this.notices.stop();
    this.isInUse = true;
    if (info) this.printInfo(info);
    this.startEnded.resolve();
  }

  onGuestEnded(): void {
    this.isInUse = false;
  }

  onWeb(): void {
    this.enqueue(() => {
      const { web } = this.session.served;
      const rows = web.slice(this.printedWebPorts).map((port) => formatWebRow(port).join('   '));
      if (!this.flags.json) this.print(rows);
      this.printedWebPorts = web.length;
    });
  }

  onStep(step: StepResult): void {
    if (this.flags.json || step.setup || (this.guest && step.byHand)) return;
    const masked = this.session.mask.inData(step);
    this.enqueue(async () => this.print(await formatServedStep(masked, this.format)));
  }

  onTimelinePassed(result: ScenarioResult | undefined): void {
    const { flags, session } = this;
    const { dim } = this.format.style;
    if (flags.timeline === undefined) return;
    if (session.served.members)
      return this.enqueue(() => this.print(flags.json ? [] : [dim(VERDICT_FOLLOWS)]));

    this.isVerdictPrinted = true;
    const passed = result ? session.mask.inData(result) : NOT_STRICT;
    this.enqueue(() => {
      if (flags.json) process.stdout.write(formatVerdictJson(passed));
      else this.print([dim(formatTimelinePassed(passed))]);
    });
  }

  async onEnd(result: ScenarioResult, errors: readonly ReportedError[]): Promise<void> {
    this.notices.stop();
    await this.printed;

    const { sources, steps } = this.session;
    const mask = new SecretMask(this.session.mask, steps.sources);
    const reported = mask.inData(this.withReplay(result));
    const readFile = fileReader(sources, mask);
    const isBrief = this.guest !== undefined;
    const lines = await formatServeResult(reported, { ...this.format, readFile }, { isBrief });

    if (this.guest?.isCommand)
      this.print(formatSentFailures(mask.inData([...steps.failures]), this.format.style));
    if (this.flags.json) this.printEndAsJson(reported, lines);
    else this.print([...this.lateVerdictLines(reported), ...lines]);
    new CommandOutput(this.flags.color).errors(errors);
  }

  private printInfo(info: ServeInfo): void {
    const { loaded, mask } = this.session;
    const { style } = this.format;
    this.printedWebPorts = info.web.length;
    if (this.flags.json) return void process.stdout.write(formatReadyJson(info));

    const { notes } = warningNotes(loaded.warnings, loaded.loaded);
    const warnings = mask.inData(notes.map((note) => formatNote(note, style)));
    // A command's output tends to end up in a CI log, where the token must not be.
    this.print(this.guest ? warnings : [...formatServeInfo(info, style), ...warnings]);
  }

  /** A timeline that is stopped during its final `wait`, or has real members, gets its verdict only now. */
  private lateVerdictLines(result: ScenarioResult): string[] {
    const isDue = this.flags.timeline !== undefined && result.passed && !this.isVerdictPrinted;
    return isDue ? [this.format.style.dim(formatStoppedTimelinePassed(result))] : [];
  }

  /** Keeps stdout to lines of JSON, and sends the report of a failure to stderr. */
  private printEndAsJson(result: ScenarioResult, report: readonly string[]): void {
    if (result.failure) process.stderr.write(`${report.join('\n')}\n`);
    const hasVerdict = !result.interrupted && result.failure?.kind !== 'undecided';
    if (this.flags.timeline !== undefined && hasVerdict && !this.isVerdictPrinted)
      process.stdout.write(formatVerdictJson(result));
  }

  /** Points a failure's replay command at the recording, since only the recording has the external clients' actions. */
  private withReplay(result: ScenarioResult): ScenarioResult {
    const { failure } = result;
    const { record } = this.flags;
    if (!failure || record === undefined) return result;
    return { ...result, failure: { ...failure, replay: `npx quorate run --replay ${record}` } };
  }

  private enqueue(print: () => void | Promise<void>): void {
    this.printed = this.printed.then(print);
  }

  private print(lines: readonly string[]): void {
    if (lines.length > 0) this.stream.write(fittedText(lines, this.stream));
  }
}
