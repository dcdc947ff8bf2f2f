/** `:logs` and `:exec`, which connect the user's terminal to a real member. */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { setTimeout } from 'node:timers/promises';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { createTempDirectory } from '../../core/workers/temp-directory.ts';
import { splitCommand } from '../../features/compose/keys/command.ts';
import type {
  MemberAction,
  MemberCommands,
} from '../../features/interactive/shell/colon-command.ts';
import type { ShellIO } from '../../features/interactive/shell/shell-io.ts';
import type { MemberAccess } from '../../features/live/control/live-members.ts';
import type { TerminalSettings } from '../../features/machine/keeper/network-protocol.ts';
import { TerminalIO } from './terminal-io.ts';

export const MEMBERS_HELP =
  'The prompt is a simulated shell. To look inside a real member, use `:exec HOST` or `:logs HOST`.';

const FOLLOW_POLL_MS = 100;

export class TerminalMemberCommands implements MemberCommands {
  private isFollowing = false;

  constructor(
    private readonly io: ShellIO,
    private readonly access: MemberAccess,
  ) {}

  async run(action: MemberAction, currentHost: string): Promise<number> {
    if (action.kind === 'exec') return this.execute(action.host, wordsOf(action.line));

    const host = action.host ?? currentHost;
    const { lines, next } = await this.access.log(host, 0);
    this.show(lines.slice(Math.max(0, lines.length - action.count)));
    if (action.follows) await this.follow(host, next);
    return 0;
  }

  interrupt(): boolean {
    const { isFollowing } = this;
    this.isFollowing = false;
    return isFollowing;
  }

  private async follow(host: string, firstLine: number): Promise<void> {
    this.isFollowing = true;
    try {
      for (let from = firstLine; this.isFollowing; await setTimeout(FOLLOW_POLL_MS)) {
        const { lines, next } = await this.access.log(host, from);
        if (this.isFollowing) this.show(lines);
        from = next;
      }
    } finally {
      this.isFollowing = false;
    }
  }

  private show(lines: readonly string[]): void {
    this.io.output(lines.map((line) => `${line}\n`).join(''));
  }

  private async execute(host: string, args: readonly string[]): Promise<number> {
    using directory = createTempDirectory('exec');
    const socketPath = join(directory.path, 'socket');
    let relayed: Promise<void> | undefined;
    await using server = createServer((socket) => {
      relayed = this.relay(socket);
    }).listen(socketPath);
    await once(server, 'listening').catch(({ message: why }) => {
      throw new QuorateError('serve/cannot-execute', { host, why });
    });

    const terminal = this.io instanceof TerminalIO ? terminalSettings() : undefined;
    try {
      return await this.access.execute(host, { args, socketPath, terminal });
    } finally {
      await relayed;
    }
  }

  /** Resolves when the program's output has ended. */
  private async relay(socket: Socket): Promise<void> {
    const { io } = this;
    using _keys = io instanceof TerminalIO ? io.keyboard.divertTo(socket) : undefined;
    if (io.isTerminal) socket.on('data', (bytes) => process.stdout.write(bytes));
    else socket.setEncoding('utf8').on('data', (text: string) => io.output(text));
    // A power cut resets the connection.
    await finished(socket).catch(() => {});
  }
}

/** An image may have no shell, so the line is split as `docker exec` would get it. */
function wordsOf(line: string): string[] {
  const { words, afterOperator } = splitCommand(line);
  if (afterOperator.trim() === '' && words.length > 0) return words;

  const why = 'runs one program, without a shell';
  throw new QuorateError('shell/usage', {
    word: 'exec',
    why,
    usage: ":exec db sh -c 'ls | wc -l'",
  });
}

function terminalSettings(): TerminalSettings {
  const { rows, columns } = process.stdout;
  return { type: process.env.TERM || 'xterm', rows, columns };
}
