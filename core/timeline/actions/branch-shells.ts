/**
 * Gives each parallel branch its own shell on a host, so that commands do not queue behind those of other branches.
 * Only the run shows which branches share a host. So the first one uses the host's shell, after a snapshot of it has
 * been saved. If others follow, they start from the snapshot, and their changes are merged back at the end.
 */

import { getOrCreate } from '../../base/util/maps.ts';
import { terminalCopy } from '../../simulator/host/control.ts';
import type { StepScope } from '../outcome.ts';
import type { TimelineHost } from '../timeline.ts';
import { MAIN_TERMINAL } from './commands.ts';

interface SharedShell {
  readonly original: string;
  readonly snapshot: number;
  /** By branch, in the order of first use. */
  readonly terminals: Map<string, string>;
}

/** The shells of one `parallel` step. */
interface Fork {
  terminalOn(host: string, branch: number): string;
  /** Closes the copies, and merges their changes in the order in which they were opened. */
  join(): void;
}

/** Returns the terminal for a command that names none. */
export function defaultTerminal(scope: StepScope, host: string): string {
  return scope.branchTerminal?.(host) ?? scope.terminal ?? MAIN_TERMINAL;
}

export class BranchShells {
  private snapshots = 0;
  /** By host. The names of closed copies are reused, because a report shows a tab for each name. */
  private readonly openCopies = new Map<string, Set<string>>();

  constructor(private readonly timeline: TimelineHost) {}

  fork(scope: StepScope): Fork {
    const shells = new Map<string, SharedShell>();
    return {
      terminalOn: (host, branch) => {
        const shell = getOrCreate(shells, host, () =>
          this.save(host, defaultTerminal(scope, host)),
        );
        return getOrCreate(shell.terminals, String(branch), () =>
          shell.terminals.size === 0 ? shell.original : this.openCopy(host, shell),
        );
      },
      join: () => {
        for (const [host, shell] of shells) this.closeCopies(host, shell);
      },
    };
  }

  private save(host: string, original: string): SharedShell {
    const snapshot = ++this.snapshots;
    this.timeline.send(host, { verb: 'save-shell', terminal: original, snapshot });
    return { original, snapshot, terminals: new Map() };
  }

  private openCopy(host: string, { original, snapshot }: SharedShell): string {
    const open = getOrCreate(this.openCopies, host, () => new Set());
    let number = 2;
    while (open.has(terminalCopy(original, number))) number++;
    const terminal = terminalCopy(original, number);
    open.add(terminal);
    this.timeline.send(host, { verb: 'restore-shell', terminal, snapshot });
    return terminal;
  }

  private closeCopies(host: string, { original, terminals }: SharedShell): void {
    const [, ...copies] = terminals.values();
    for (const terminal of copies) {
      this.openCopies.get(host)?.delete(terminal);
      this.timeline.send(host, { verb: 'close-shell', terminal, original });
    }
  }
}
