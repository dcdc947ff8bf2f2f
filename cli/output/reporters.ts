/**
 * Combines the reporters of a command line. GitHub Actions annotations are added automatically. A
 * reporter that throws is disabled. Errors that no reporter prints go to stderr. Secrets are masked here,
 * so no reporter sees them.
 */

import type { Problem } from '../../core/plugin/values/source.ts';
import { exitCodeForRun } from '../../report/exit-code.ts';
import type { SecretMask } from '../../report/redaction/secret-mask.ts';
import type {
  ReportedError,
  Reporter,
  ReporterOptions,
  RunSummary,
} from '../../report/reporter.ts';
import { reporterError } from '../../report/reporters/custom.ts';
import { makeReporter, REPORTER_NAMES } from '../../report/reporters/registry.ts';
import { CommandOutput } from './command-output.ts';
import type { DocumentFlags } from './documents.ts';
import { toReportedError } from './errors.ts';
import { restoreConsole } from './main-console.ts';
import { DEFAULT_REPORTERS, displayOptions, fileReader, openWriter } from './outputs.ts';

const GITHUB = 'github-actions';
/** The exit code when a reporter throws. It is the same as for a bug in a plugin. */
const REPORTER_EXIT = 3;

/** @throws QuorateError command-line/unwritable, reporter/unknown, reporter/no-reporter, …/threw */
export async function openReporters(
  flags: DocumentFlags,
  mask: SecretMask,
  sources: ReadonlyMap<string, string> = new Map(),
  { watched = false, reduceSources }: Pick<ReporterOptions, 'watched' | 'reduceSources'> = {},
): Promise<ReporterGroup> {
  const { reporter: choices = DEFAULT_REPORTERS, verbose = false } = flags;
  const readFile = fileReader(sources, mask);

  const members: Member[] = [];
  for (const { name, file } of choices) {
    if (!REPORTER_NAMES.includes(name)) restoreConsole();
    const reporterOptions = {
      write: openWriter({ name, file }),
      ...displayOptions(file, flags),
      watched: watched && file === undefined && Boolean(process.stdout.isTTY),
      readFile,
      reduceSources,
    };
    members.push({ name, file, reporter: await makeReporter(name, reporterOptions) });
  }

  if (process.env.GITHUB_ACTIONS === 'true' && !choices.some(({ name }) => name === GITHUB)) {
    const { githubAnnotations } = await import('../../report/reporters/github-actions.ts');
    // Write annotations to stderr. GitHub's runner reads both streams, and stdout may carry a machine-readable report.
    const write = (text: string) => process.stderr.write(text);
    const secondary = { write, colour: false, columns: undefined, verbose, readFile };
    members.push({ name: GITHUB, reporter: githubAnnotations(secondary, process.env) });
  }
  return new ReporterGroup(members, new CommandOutput(flags.color), sources, mask);
}

interface Member {
  readonly name: string;
  /** Undefined for stdout or stderr. */
  readonly file?: string | undefined;
  readonly reporter: Reporter;
}

type Method = Exclude<keyof Reporter, 'wantsCharts'>;
type Args<M extends Method> = Parameters<NonNullable<Reporter[M]>>;

export class ReporterGroup {
  private readonly errors: ReportedError[] = [];

  constructor(
    private members: readonly Member[],
    private readonly page: CommandOutput,
    private readonly sources: ReadonlyMap<string, string>,
    readonly mask: SecretMask,
  ) {}

  get wantsCharts(): boolean {
    return this.members.some(({ reporter }) => reporter.wantsCharts === true);
  }

  /** Calls a method of each reporter, and waits for each call to end. */
  async emit<M extends Method>(method: M, ...args: Args<M>): Promise<void> {
    const masked = this.mask.inData(args);
    for (const member of this.members) await this.call(member, method, masked);
  }

  /** Calls a method of each reporter without waiting. */
  notify<M extends 'onStep' | 'onProgress'>(method: M, ...args: Args<M>): void {
    const masked = this.mask.inData(args);
    for (const member of this.members) this.call(member, method, masked);
  }

  async reportProblems(problems: readonly Problem[]): Promise<void> {
    if (problems.length === 0) return;
    await this.emit('onProblems', problems);
    const printed = this.hasBuiltIn() || this.members.some(({ reporter }) => reporter.onProblems);
    if (!printed) await this.page.problems({ problems, sources: this.sources });
  }

  /** Ends all reporters and returns the exit code. Errors that they throw while ending go to stderr. */
  async finish(results: Partial<RunSummary> & Pick<RunSummary, 'wallTimeMs'>): Promise<number> {
    const { scenarios = [], notRun = [], problems = [], warnings = [], interrupted } = results;
    const errors = [...(results.errors ?? []), ...this.errors.splice(0)];
    const exitCode = exitCodeForRun(scenarios, [...problems, ...errors], interrupted);
    // Reporters may serialize the summary, so its keys keep this order.
    const parts = { scenarios, notRun, interrupted, ...results, problems, warnings, errors };
    const summary = { passed: exitCode === 0, exitCode, ...parts };
    await this.emit('onRunEnd', summary);

    const files = this.members.flatMap(({ file }) => file ?? []);
    const writesOnlyFiles = files.length > 0 && files.length === this.members.length;
    if (writesOnlyFiles) this.page.verdict(summary, files);
    if (!this.hasBuiltIn()) this.page.errors(errors);
    this.page.errors(this.errors);
    return this.errors.length === 0 || interrupted ? exitCode : REPORTER_EXIT;
  }

  /** Whether a built-in reporter is active, in which case problems and errors are already printed. */
  private hasBuiltIn(): boolean {
    return this.members.some(({ name }) => REPORTER_NAMES.includes(name));
  }

  private call<M extends Method>(member: Member, method: M, args: Args<M>): unknown {
    const { reporter } = member;
    const handler = reporter[method] as ((...args: Args<M>) => unknown) | undefined;
    try {
      const result = handler?.call(reporter, ...args);
      if (!(result instanceof Promise)) return result;
      return result.catch((error: unknown) => this.drop(member, method, error));
    } catch (error) {
      return this.drop(member, method, error);
    }
  }

  private drop(member: Member, method: Method, error: unknown): void {
    this.members = this.members.filter((candidate) => candidate !== member);
    this.errors.push(toReportedError(reporterError(member.name, `\`${method}\``, error)));
  }
}
