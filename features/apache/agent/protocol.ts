/** The protocol between Quorate and the agent on a real host: one line of JSON per message. */

import type { HostCommand } from '../../../core/simulator/host/control/control.ts';
import type { FileContent } from '../../../core/simulator/host/disk/image.ts';
import type { KindAndData } from '../../../core/simulator/kernel/events.ts';
import { RUN_DIRECTORY } from '../../machine/namespaces/sandbox.ts';

/** The paths of Quorate's files inside a host. */
export const SANDBOX_PATHS = {
  node: '/quorate/node',
  agent: '/quorate/agent.cjs',
  jdk: '/quorate/jdk',
  plugins: '/quorate/plugins',
  software: '/quorate/software',
  built: '/quorate/built',
  run: RUN_DIRECTORY,
} as const;

export type AgentRequest =
  | Extract<
      HostCommand,
      { verb: 'type' | 'input' | 'edit' | 'signal' | 'probe' | 'unprobe' | 'command' | 'address' }
    >
  | { readonly verb: 'place'; readonly files: Readonly<Record<string, FileContent>> }
  /** Runs the plugins' scripts, then starts monitoring the processes of these roles. */
  | {
      readonly verb: 'boot';
      readonly scripts: readonly string[];
      readonly roles: readonly string[];
      /** The terminals in which steps can type to a running program. */
      readonly keyboards: readonly string[];
    }
  /** The command of a fault, for the Java agent inside a daemon. */
  | {
      readonly verb: 'order';
      readonly pid: number;
      readonly name: string;
      readonly argument: string;
    }
  | {
      readonly verb: 'workload';
      readonly script: string;
      readonly argv: readonly string[];
      readonly env: Readonly<Record<string, string>>;
    };

export type HostEvent = KindAndData & {
  readonly pid: number;
  /** The client, file or region that an operation is for. */
  readonly subject?: string;
};

/** What a daemon has added to its log, and where in the file. */
export interface LogLines {
  readonly pid: number;
  readonly lines: readonly string[];
  readonly fromByte: number;
  readonly toByte: number;
}

export type AgentReport =
  | HostEvent
  | LogLines
  /** Acknowledges the request with this number. */
  | { readonly done: number; readonly error?: string };

export type SendReport = (report: AgentReport) => void;

/** Parses an agent's report. Decodes `{"long": "7"}` and `{"base64": "…"}`, as JSON lacks 64-bit ints and bytes. */
export function parseReport(line: string): AgentReport {
  return JSON.parse(line, (_, value) => {
    if (typeof value?.long === 'string') return BigInt(value.long);
    if (typeof value?.base64 === 'string')
      return new Uint8Array(Buffer.from(value.base64, 'base64'));
    return value;
  });
}
