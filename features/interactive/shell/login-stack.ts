/**
 * Tracks the host that a user is logged in to: a successful `ssh m2` pushes m2, and `exit` pops it.
 * The web UI has one instance per terminal.
 */

import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import type { ShellAction } from './colon-command.ts';
import { locationAtHost, locationInTerminal, type ShellLocation } from './location.ts';

export class LoginStack {
  seat: ShellLocation;
  private origins: ShellLocation[] = [];
  private pendingLogin: string | undefined;

  constructor(host: string) {
    this.seat = locationAtHost(host);
  }

  /** The stack of logins, with the current one last. */
  get seats(): readonly ShellLocation[] {
    return [...this.origins, this.seat];
  }

  set seats(seats: readonly ShellLocation[]) {
    this.origins = seats.slice(0, -1);
    this.seat = seats.at(-1) ?? this.seat;
  }

  /** Handles `:host m2` and `:terminal alice`. */
  switchTo(to: Extract<ShellAction, { kind: 'host' | 'terminal' }>, place: PauseState): undefined {
    this.seat =
      to.kind === 'host' ? locationAtHost(to.host) : locationInTerminal(to.name, this.seat, place);
  }

  /** Called before the command that tests the login, `ssh m2 true`. */
  beginLogin(host: string): void {
    this.pendingLogin = host;
  }

  cancelLogin(): void {
    this.pendingLogin = undefined;
  }

  /** Called when a command ends. Completes a pending login if the command succeeded. */
  onCommandExit(exit: number): void {
    const { pendingLogin } = this;
    this.pendingLogin = undefined;
    if (pendingLogin === undefined || exit !== 0) return;
    this.origins.push(this.seat);
    this.seat = locationAtHost(pendingLogin);
  }

  /** Pops the last login. Returns false if there is none. */
  logout(): boolean {
    const origin = this.origins.pop();
    if (origin) this.seat = origin;
    return origin !== undefined;
  }
}
