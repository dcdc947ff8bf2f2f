/**
 * The timeline's commands to a host. They arrive one look-ahead after sending. `arm` stores commands on the
 * host, which runs them without delay when a process reaches a given system call or event.
 */

import type { PlainValue } from '../../kernel/codec.ts';
import type { DiskFault } from '../disk/faults.ts';
import type { AddressChange } from '../network/address-change.ts';
import type { LinkRule } from '../network/links.ts';
import type { WatchedCall } from '../outside/real-calls.ts';
import type { StartChange } from '../process/start-changes.ts';
import type { Signal, TypedLine } from '../system.ts';
import type { CallFault } from './call-faults.ts';
import type { LateEvent } from './late-event.ts';

export type HostCommand =
  | {
      readonly verb: 'type';
      readonly terminal: string;
      readonly id: number;
      readonly text: string;
      readonly stdin: string | null;
      readonly env: { readonly [name: string]: string };
      readonly dir: string | null;
      /** Set in a parallel branch, where other commands may overlap with this one. */
      readonly isInBranch?: true;
      readonly isGenerated?: true;
      readonly isInBuiltInStage?: true;
      /** The id of an earlier line, in whose first directory this one runs. */
      readonly repeats?: number;
      readonly place?: NonNullable<TypedLine['place']>;
    }
  /** Sends a line or a control key to the foreground program while a command is running. */
  | {
      readonly verb: 'input';
      readonly terminal: string;
      readonly id: number;
      readonly input: TerminalInput;
    }
  | {
      readonly verb: 'edit';
      readonly id: number;
      readonly path: string;
      readonly content: string;
      readonly append: boolean;
    }
  /** Starts a program as a background daemon, and discards its output. */
  | {
      readonly verb: 'start';
      readonly program: string;
      readonly argv: readonly string[];
      readonly env?: Readonly<Record<string, string>>;
    }
  /** Sets the start-up time for future processes of a program. */
  | {
      readonly verb: 'startup';
      readonly program: string;
      readonly minMs: number;
      readonly maxMs: number;
    }
  | { readonly verb: 'change-start'; readonly program: string; readonly change: StartChange }
  | { readonly verb: 'signal'; readonly pid: number; readonly signal: Signal }
  | {
      readonly verb: 'power';
      readonly on: boolean;
      readonly tearingFault?: string;
      readonly dropsUnsynced?: true;
    }
  | { readonly verb: 'link'; readonly rule: LinkRule }
  | { readonly verb: 'unlink'; readonly id: string }
  | { readonly verb: 'address'; readonly change: AddressChange }
  /** Sets or ends the disk fault with this id. Without an id, it replaces all others. */
  | {
      readonly verb: 'disk';
      readonly fault: DiskFault | null;
      readonly directory?: string;
      readonly id?: string;
    }
  | { readonly verb: 'write-back' }
  | { readonly verb: 'clock'; readonly offsetMs: number | null; readonly ratePpm: number | null }
  | {
      readonly verb: 'hook';
      readonly pid: number;
      readonly name: string;
      readonly open: boolean;
    }
  | {
      readonly verb: 'program-hook';
      readonly program: string;
      readonly name: string;
      readonly open: boolean;
    }
  | {
      readonly verb: 'command';
      readonly pid: number;
      readonly name: string;
      readonly argument: PlainValue;
    }
  | {
      readonly verb: 'probe';
      readonly id: number;
      readonly probe: HostProbe;
      readonly watch: boolean;
      /** Sends the answers as messages instead of trace events, so that asking leaves the trace as it is. */
      readonly isQuiet?: boolean;
    }
  | { readonly verb: 'emit'; readonly event: LateEvent }
  | { readonly verb: 'unprobe'; readonly id: number }
  | { readonly verb: 'arm'; readonly trap: ArmedFault }
  | { readonly verb: 'arm-call'; readonly id: string; readonly fault: CallFault }
  | { readonly verb: 'disarm'; readonly id: string };

/** `^C` goes to the foreground program, `^D` to the program that reads the keyboard. */
export type TerminalInput = { readonly line: string } | { readonly key: '^C' | '^D' };

export type HostProbe =
  | {
      readonly kind: 'view';
      readonly program: string;
      readonly view: string;
      readonly argument: string;
    }
  /** With `withWrittenBack`, the synced part of the answer includes what has been written back. */
  | { readonly kind: 'file'; readonly path: string; readonly withWrittenBack?: boolean }
  /** The names in a directory. Names of subdirectories end with `/`. */
  | { readonly kind: 'names'; readonly path: string }
  /** What the programs of a terminal wait for. */
  | { readonly kind: 'waiting'; readonly terminal: string }
  | { readonly kind: 'log'; readonly program: string; readonly newFromUs?: number }
  | { readonly kind: 'complaints'; readonly program: string }
  | { readonly kind: 'minor-exceptions'; readonly program: string }
  | { readonly kind: 'all-complaints' }
  | { readonly kind: 'errors' }
  | { readonly kind: 'conditions'; readonly timeUs: number }
  | { readonly kind: 'audit' }
  /** Unlike `file`, it is answered without power too. */
  | { readonly kind: 'file-states'; readonly paths: readonly string[] }
  /** Whether a power failure this much later would tear a write. */
  | { readonly kind: 'can-tear'; readonly afterUs: number }
  | { readonly kind: 'ports' }
  | { readonly kind: 'calls' }
  | { readonly kind: 'call-log' }
  | { readonly kind: 'awaits'; readonly pid: number }
  /** The time-outs that are running. */
  | { readonly kind: 'time-outs' };

/** Runs `actions` before or after the nth matching call or event on this host. */
export interface ArmedFault {
  readonly id: string;
  readonly pid?: number;
  readonly when: 'before' | 'after';
  /** A system call (`fsync`) or an event kind, which contains a slash (`zookeeper/proposed`). */
  readonly subject: string;
  /** A condition on the event's fields, for `MachineOptions.passesEventFilter`. */
  readonly filter?: string;
  /** Set if the calls of real processes count. */
  readonly realCall?: WatchedCall;
  readonly nth: number;
  readonly actions: readonly HostCommand[];
  readonly members?: readonly ArmedMember[];
}

/** In an armed fault, this pid stands for whichever real process has the role when the trigger occurs. */
export interface ArmedMember {
  readonly pid: number;
  readonly role: string;
}

export function encodeHostCommand(control: HostCommand): PlainValue {
  return ['control', control as unknown as PlainValue];
}

export function decodeHostCommand(value: PlainValue): HostCommand {
  return value as unknown as HostCommand;
}

/** The name of a host's default terminal. */
export const MAIN_TERMINAL = 'main';

/** The terminal in which the goals of an exercise are checked. Steps cannot use it. */
export const EXAMINER_TERMINAL = '_examiner';

/** Names a terminal, such as `main#2`, for a command that shares the busy shell of another. Steps cannot use such a name. */
export function overlappingTerminal(terminal: string, number: number): string {
  return `${originalTerminal(terminal)}#${number}`;
}

export function originalTerminal(terminal: string): string {
  return terminal.split('#')[0]!;
}
