/** Runs the lists and pipelines of a shell. Subshells are separate processes (see fork.ts). */

import type { Child, ExitStatus, System } from '../../../core/plugin/index.ts';
import { pastLimit } from '../../../core/plugin/index.ts';
import { reportGap } from '../../../core/plugin/internal.ts';
import { accountOf } from '../lib/accounts.ts';
import { NotModelled } from '../lib/errors.ts';
import { PatternError } from '../lib/posix-regex.ts';
import { translateSignal } from '../lib/signals.ts';
import { TestError } from '../lib/test-expression.ts';
import { ArithmeticError } from './arithmetic.ts';
import {
  type Chain,
  type Command,
  type List,
  type Pipeline,
  quotedWord,
  type Script,
} from './ast.ts';
import { runCompound } from './compound.ts';
import { Expander, ExpansionFailure } from './expander.ts';
import { fork } from './fork.ts';
import { SIGNAL_NOTICES } from './jobs.ts';
import { ExitShell, Interrupted } from './jumps.ts';
import { OwnInput } from './own-input.ts';
import { openRedirects, RedirectFailure } from './redirects.ts';
import { runText } from './run-text.ts';
import { type Runner, Shell, type TrapName } from './shell.ts';
import { runSimple, startSimple } from './simple-command.ts';
import { stopwatch } from './stopwatch.ts';
import { OWN_STREAMS, type Streams, writeTo } from './streams.ts';

export function newShell(sys: System): Shell {
  return new Shell(sys, (shell) => new Interpreter(shell));
}

class Interpreter implements Runner {
  private readonly foreground = new Set<number>();
  private isInterrupted = false;
  private stopWaiting: () => void = () => {};
  private conditions = 0;
  isBestEffort = false;
  private depth = 0;
  private readonly pending: TrapName[] = [];
  private isInTrap = false;
  private lineNumber = 0;
  private readonly input = new OwnInput();

  constructor(private readonly shell: Shell) {}

  // --- running -----------------------------------------------------------------------------

  async runScript(script: Script, streams: Streams): Promise<number> {
    for (const line of script.lines) await this.runList(line, streams);
    return this.shell.status;
  }

  async runList(list: List, streams: Streams): Promise<number> {
    for (const { chain, background } of list.items) {
      if (background) await this.runInBackground(chain, streams);
      else await this.runChain(chain, streams);
    }
    return this.shell.status;
  }

  get endsOnFailure(): boolean {
    return this.shell.exitsOnError && this.conditions === 0;
  }

  get isTesting(): boolean {
    return this.conditions > 0 && !this.isBestEffort;
  }

  async runCondition(run: () => Promise<number>, isIdle = false): Promise<number> {
    const wasBestEffort = this.isBestEffort;
    this.conditions += 1;
    this.isBestEffort = isIdle;
    try {
      return await run();
    } finally {
      this.conditions -= 1;
      this.isBestEffort = wasBestEffort;
    }
  }

  private async runChain({ first, rest }: Chain, streams: Streams): Promise<number> {
    const steps = [{ when: '&&', pipeline: first }, ...rest];
    for (const [i, { when, pipeline }] of steps.entries()) {
      if (i > 0 && (this.shell.status === 0) !== (when === '&&')) continue;
      const run = () => this.runPipeline(pipeline, this.input.applyTo(streams));
      const isChecked = i === steps.length - 1 && !pipeline.negated;
      const status = await (isChecked ? run() : this.runCondition(run, isBestEffort(steps, i)));
      if (isChecked && status !== 0 && this.conditions === 0) await this.runTrap('ERR', streams);
      if (isChecked && status !== 0 && this.endsOnFailure) throw new ExitShell(status);
      for (const name of this.pending.splice(0)) await this.runTrap(name, streams);
    }
    return this.shell.status;
  }

  signalled(name: 'HUP' | 'INT' | 'TERM'): void {
    // If the trap has been reset (`trap - TERM`), the signal terminates the shell.
    if (!this.shell.traps.has(name)) this.shell.sys.exit(128 + Number(translateSignal(name)));
    this.pending.push(name);
  }

  /** Runs a trap's commands, preserving `$?`. */
  async runTrap(name: TrapName, streams: Streams): Promise<void> {
    const text = this.shell.traps.get(name);
    if (text === undefined || this.isInTrap) return;
    const { status } = this.shell;
    this.isInTrap = true;
    try {
      await runText(this.shell, text, streams, { source: 'trap' });
    } finally {
      this.isInTrap = false;
    }
    this.shell.status = status;
  }

  private async runPipeline(pipeline: Pipeline, streams: Streams): Promise<number> {
    const last = pipeline.commands.at(-1);
    const formatElapsed = pipeline.timed && stopwatch(this.shell, pipeline.timed);
    const status =
      pipeline.commands.length === 1 && last
        ? await this.runCommand(last, streams)
        : await this.waitFor(await this.startPipeline(pipeline, streams), streams, last);
    if (formatElapsed) writeTo(this.shell.sys, streams.stderr, formatElapsed());
    this.shell.status = pipeline.negated ? Number(status === 0) : status;
    return this.shell.status;
  }

  private async startPipeline(pipeline: Pipeline, streams: Streams): Promise<Child[]> {
    const children: Child[] = [];
    let { stdin } = streams;
    const last = pipeline.commands.length - 1;
    for (const [index, command] of pipeline.commands.entries()) {
      const pipe = index === last ? undefined : this.shell.sys.pipe();
      const stdout = pipe ? ({ to: 'pipe', pipe } as const) : streams.stdout;
      children.push(await this.startCommand(command, { ...streams, stdin, stdout }));
      if (pipe) stdin = { from: 'pipe', pipe };
    }
    return children;
  }

  private startCommand(command: Command, streams: Streams): Promise<Child> | Child {
    if (command.kind === 'simple') return startSimple(this.shell, command, streams);
    return fork(this.shell, command, streams);
  }

  private async runInBackground(chain: Chain, outer: Streams): Promise<void> {
    const streams: Streams = { ...outer, stdin: { from: 'null' } };
    const { first } = chain;
    const isPipeline = chain.rest.length === 0 && !first.negated && !first.timed;
    const children = isPipeline
      ? await this.startPipeline(first, streams)
      : [fork(this.shell, { lines: [{ items: [{ chain, background: false }] }] }, streams)];
    const child = children.at(-1)!;
    const job = this.shell.jobs.add(child, chain.text, this.shell.sys);
    this.shell.lastBackgroundPid = child.pid;
    if (this.shell.interactive) writeTo(this.shell.sys, outer.stderr, `[${job.id}] ${child.pid}\n`);
    this.shell.status = 0;
  }

  async runCommand(command: Command, streams: Streams): Promise<number> {
    if (this.isInterrupted) throw this.interruption();
    if (!this.isInTrap) this.lineNumber = command.line;
    const past = pastLimit('shellDepth', this.depth);
    if (past !== undefined) {
      this.shell.complain(
        streams,
        new NotModelled(past).record(this.shell.sys, 'bash'),
        command.line,
      );
      throw this.shell.interactive ? new Interrupted(2) : new ExitShell(2);
    }
    this.depth += 1;
    try {
      if (!this.shell.interactive && this.input.isReplacedBy(command, streams)) {
        const { stdin } = await openRedirects(
          this.shell,
          command.redirects,
          streams,
          this.expander(),
        );
        this.input.replace(stdin);
        return 0;
      }
      if (command.kind === 'simple') return await runSimple(this.shell, command, streams);
      const open = await openRedirects(this.shell, command.redirects, streams, this.expander());
      return await runCompound(this.shell, command, open);
    } catch (error) {
      if (error instanceof RedirectFailure || error instanceof ArithmeticError) {
        this.shell.complain(streams, error.message, command.line);
        return 1;
      }
      if (error instanceof PatternError || error instanceof TestError) {
        this.shell.complain(streams, error.message, command.line);
        return error.code;
      }
      if (error instanceof NotModelled) {
        this.shell.complain(streams, error.record(this.shell.sys, 'bash'), command.line);
        return 2;
      }
      if (!(error instanceof ExpansionFailure)) throw error;
      this.shell.complain(streams, error.message, command.line);
      throw this.shell.interactive ? new Interrupted(1) : new ExitShell(error.code);
    } finally {
      this.depth -= 1;
    }
  }

  // --- children ----------------------------------------------------------------------------

  async waitFor(children: readonly Child[], streams: Streams, command?: Command): Promise<number> {
    let status: ExitStatus = { code: 0 };
    let failed = 0;
    for (const { pid } of children) this.foreground.add(pid);
    for (const { pid, exited } of children) {
      status = await exited;
      failed = status.code || failed;
      this.foreground.delete(pid);
    }
    if (status.signal === 'INT' || this.isInterrupted) throw this.interruption();
    const notice = status.signal && SIGNAL_NOTICES[status.signal];
    if (notice !== undefined && command)
      this.notify(children.at(-1)!.pid, notice, command, streams);
    return this.shell.options.has('pipefail') ? failed : status.code;
  }

  private notify(pid: number, notice: string, command: Command, streams: Streams): void {
    const { shell } = this;
    const text = `${String(pid).padStart(5)} ${notice.padEnd(24)}${command.text}`;
    if (shell.interactive || notice === 'Terminated')
      writeTo(shell.sys, streams.stderr, `${notice}\n`);
    else shell.complain(streams, text, command.line);
  }

  /** Ctrl-C: sends SIGINT to the foreground processes and skips the remaining commands. */
  interrupt(): void {
    this.isInterrupted = true;
    this.stopWaiting();
    const { sys } = this.shell;
    for (const pid of this.foreground) {
      if (sys.processes().some((process) => process.pid === pid)) sys.kill(pid, 'INT');
    }
  }

  async untilInterrupted<T>(ended: Promise<T>): Promise<T> {
    const interrupted = this.shell.sys.promise<undefined>((resolve) => {
      this.stopWaiting = () => resolve(undefined);
    });
    const first = await Promise.race([ended.then((value) => ({ value })), interrupted]);
    if (!first) throw this.interruption();
    return first.value;
  }

  private interruption(): Interrupted {
    this.isInterrupted = false;
    return new Interrupted(130);
  }

  // --- expansion ---------------------------------------------------------------------------

  expander(variables = this.shell.variables, stdin = OWN_STREAMS.stdin): Expander {
    return new Expander({
      disk: this.shell.sys.disk,
      cwd: this.shell.sys.cwd,
      variables,
      failsUnset: this.shell.options.has('nounset'),
      positional: this.shell.positional,
      special: (name) => this.special(name),
      homeOf: (user) => accountOf(this.shell.sys, user)?.home,
      substitute: (body) => this.substitute(body, stdin),
      outputFile: (body) => this.outputFile(body),
    });
  }

  private special(name: string): string | undefined {
    if (name === '?') {
      const { status, sys } = this.shell;
      if (status === 126 || status === 127) reportGap(sys, { kind: 'status' });
      return String(status);
    }
    if (name === '$') return String(this.shell.shellPid);
    if (name === '!') return this.shell.lastBackgroundPid?.toString();
    if (name === 'LINENO') return String(this.lineNumber);
    if (name === 'BASH_SOURCE') return this.shell.sources.at(-1) ?? this.shell.name;
    if (name === 'BASH_VERSION') return '5.2.15(1)-release'; // of Debian 12
    return name === '0' ? this.shell.name : undefined;
  }

  /** Runs `<(…)` to its end and stores the output. In bash it runs concurrently with its reader. */
  private async outputFile(body: Script): Promise<string> {
    const { status } = this.shell;
    const text = await this.substitute(body);
    const path = `/dev/fd/${this.shell.common.nextDescriptor--}`;
    this.shell.sys.disk.mkdir('/dev/fd', { parents: true });
    this.shell.sys.disk.write(path, text);
    this.shell.status = status;
    return path;
  }

  private async substitute(body: Script, stdin = OWN_STREAMS.stdin): Promise<string> {
    const decoder = new TextDecoder();
    let output = '';
    const collect = (bytes: Uint8Array) => (output += decoder.decode(bytes, { stream: true }));
    const streams: Streams = { ...OWN_STREAMS, stdin, stdout: { to: 'collect', collect } };
    // A command substitution does not inherit -e in bash.
    const child = fork(this.shell, fileReader(body) ?? body, streams, false);
    this.shell.substitutionStatus = await this.waitFor([child], OWN_STREAMS);
    this.shell.status = this.shell.substitutionStatus;
    return output;
  }
}

/** Whether only alternatives that end in `|| true` follow the step at `index`. */
function isBestEffort(
  steps: readonly { when: string; pipeline: Pipeline }[],
  index: number,
): boolean {
  const next = steps[index + 1];
  if (next?.when !== '||') return false;
  const [command, piped] = next.pipeline.commands;
  const isTrue = !piped && (command?.text === 'true' || command?.text === ':');
  return isTrue || isBestEffort(steps, index + 1);
}

/** Converts `$(< file)` to `cat < file`, which has the same result. */
function fileReader({ lines: [line, ...others] }: Script): Script | undefined {
  const [item, ...more] = line?.items ?? [];
  if (!item || others.length + more.length + item.chain.rest.length > 0) return undefined;
  const [command, ...next] = item.chain.first.commands;
  if (command?.kind !== 'simple' || next.length > 0) return undefined;
  const { words, assignments, redirects } = command;
  const isFile = redirects.length === 1 && redirects[0]?.kind === 'read';
  if (words.length + assignments.length > 0 || !isFile) return undefined;
  const cat: Command = { ...command, words: [quotedWord('cat')] };
  const chain = { ...item.chain, first: { ...item.chain.first, commands: [cat] } };
  return { lines: [{ items: [{ ...item, chain }] }] };
}
