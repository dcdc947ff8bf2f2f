/**
 * A terminal of a real host, with the commands that overlap in it. A real bash runs one command at a time, so each
 * further command runs in another bash. It starts from what all finished commands have left, and hands back its changes.
 *
 * Such an extra bash is a guest, and lives for one command. A state is the script that `shell-state.ts` saves.
 */

import type { AgentRequest } from './protocol.ts';
import type { AgentLine, Shell } from './shell.ts';
import { changesBetween, type StateChanges, updatesVariable } from './shell-state.ts';

interface OverlappingCommand {
  readonly text: string;
  /** The state of its shell when the command began. */
  readonly stateBefore: string;
  /** The variables that other commands have changed since this one began. */
  readonly outdated: Set<string>;
}

export class AgentTerminal {
  private readonly main: Shell;
  /** By the name of their terminal, such as `main#2`. */
  private readonly guests = new Map<string, Shell>();
  private readonly running = new Set<OverlappingCommand>();
  /**
   * Set while the main shell is busy: its state when the command began, and other shells' changes to apply to it
   * afterwards.
   */
  private busy:
    | { readonly stateBefore: string | undefined; readonly missedChanges: string[] }
    | undefined;
  /** States are read and changed one at a time, in the order of the requests. */
  private queue: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly name: string,
    private readonly openShell: (terminal: string) => Shell,
  ) {
    this.main = openShell(name);
  }

  type(line: AgentLine): Promise<void> {
    return this.enqueue(() =>
      line.terminal === this.name ? this.typeInMain(line) : this.typeInGuest(line),
    );
  }

  input({ terminal, id, input }: Extract<AgentRequest, { verb: 'input' }>): Promise<void> {
    return this.enqueue(async () => (this.guests.get(terminal) ?? this.main).input(id, input));
  }

  poll(): void {
    for (const shell of [this.main, ...this.guests.values()]) shell.poll();
  }

  private async typeInMain(line: AgentLine): Promise<void> {
    const { main } = this;
    // Only a command in a parallel branch can overlap with others, so the state is not tracked for any other.
    const stateBefore = line.isInBranch ? await main.readState() : undefined;
    const command = this.startTracking(line, stateBefore);
    const busy = { stateBefore, missedChanges: [] };
    this.busy = busy;
    main.type(line, () =>
      this.enqueue(async () => {
        const { error } = await this.collectChanges(command, main);
        if (this.busy === busy) this.busy = undefined;
        // If the command exited the main shell, restore its earlier state, which overlapping commands still need.
        const hasOverlapped = this.running.size + busy.missedChanges.length > 0;
        if (stateBefore !== undefined && !main.isOpen && hasOverlapped) main.loadState(stateBefore);
        for (const script of busy.missedChanges) await main.applyChanges(script);
        return error;
      }),
    );
  }

  private async typeInGuest(line: AgentLine): Promise<void> {
    const guest = this.openShell(line.terminal);
    this.guests.set(line.terminal, guest);

    const state = this.busy ? this.busy.stateBefore : await this.main.readState();
    if (state !== undefined) guest.loadState(state);
    for (const script of this.busy?.missedChanges ?? []) await guest.applyChanges(script);

    const command = this.startTracking(line, await guest.readState());
    guest.type(line, () =>
      this.enqueue(async () => {
        const { script = '', error } = await this.collectChanges(command, guest);
        if (this.busy) this.busy.missedChanges.push(script);
        else await this.main.applyChanges(script);
        guest.close();
        return error;
      }),
    );
  }

  private startTracking(
    { text }: AgentLine,
    stateBefore: string | undefined,
  ): OverlappingCommand | undefined {
    if (stateBefore === undefined) return undefined;
    const command = { text, stateBefore, outdated: new Set<string>() };
    this.running.add(command);
    return command;
  }

  private async collectChanges(
    command: OverlappingCommand | undefined,
    shell: Shell,
  ): Promise<{ script?: string; error?: string | undefined }> {
    if (!command) return {};
    this.running.delete(command);
    const after = shell.isOpen ? await shell.readState() : undefined;
    if (after === undefined) return {};
    const changes = changesBetween(command.stateBefore, after);
    for (const { outdated } of this.running)
      for (const name of changes.variables) outdated.add(name);
    return { script: changes.script, error: lostUpdate(command, changes) };
  }

  private enqueue<T>(task: () => Promise<T>): Promise<T> {
    const result = this.queue.then(task);
    this.queue = result.catch(() => {});
    return result;
  }
}

/**
 * Detects overlapping updates of one variable. A lost update to a counter could let a check pass, so the command fails.
 */
function lostUpdate(command: OverlappingCommand, { variables }: StateChanges): string | undefined {
  // The saved state has the functions that the command may have called.
  const text = `${command.text}\n${command.stateBefore}`;
  const lost = variables.find((name) => command.outdated.has(name) && updatesVariable(text, name));
  return (
    lost &&
    `quorate: on a real host, overlapping commands cannot both update $${lost}; append to a file instead`
  );
}
