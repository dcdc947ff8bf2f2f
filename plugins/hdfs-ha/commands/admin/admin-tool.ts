/** `AdminHelper`: the framework that `hdfs storagepolicies` and `hdfs ec` share. */

import type { CommandDefinition, System } from '../../../../core/plugin/index.ts';
import {
  type CommandHelp,
  FAILED,
  GENERIC_USAGE,
  type HadoopProcess,
  type HelpTable,
  JavaException,
  resultOrException,
} from '../../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { parsePath } from '../fs/path.ts';
import { hdfsTool, takeOption } from '../hdfs-tool.ts';

/** Makes a command print the message and exit with code 1. */
class UsageError extends Error {}

export class AdminCall {
  readonly sys: System;

  constructor(
    private readonly process: HadoopProcess,
    private readonly name: string,
    private readonly help: string,
    /** The arguments that have not been consumed yet. */
    readonly rest: string[],
  ) {
    this.sys = process.sys;
  }

  /** Consumes an option and returns its value. If it is absent, fails with the message `missing` and the usage. */
  required(option: string, missing: string): string {
    const value = takeOption(option, this.rest);
    if (value === undefined) throw new UsageError(`${missing}\nUsage: ${this.help}`);
    return value;
  }

  /** Consumes a flag, and returns whether it was given. */
  has(option: string): boolean {
    const at = this.rest.indexOf(option);
    if (at >= 0) this.rest.splice(at, 1);
    return at >= 0;
  }

  refuseRest(): void {
    if (this.rest.length > 0) throw new UsageError(`${this.name}: Too many arguments`);
  }

  /** Runs `body` with the NameNode of a path. On an exception, prints it and returns the exit code `failed`. */
  async onNameNode(
    path: string,
    body: (namenode: NameNode, src: string) => Promise<number | void>,
    failed = 2,
  ): Promise<number> {
    const { scheme, authority, path: src } = parsePath(path);
    const uri = scheme && authority ? `${scheme}://${authority}` : undefined;
    const fs = DistributedFileSystem.of(this.sys, this.process.conf, uri);
    const absolute = src.startsWith('/') ? src : `${fs.workingDirectory}/${src}`;
    const code = await resultOrException(() => body(fs.client.namenode, absolute));
    return code instanceof JavaException ? this.sys.fail(failed, prettify(code)) : (code ?? 0);
  }
}

export type NameNode = DistributedFileSystem['client']['namenode'];

export interface AdminTool {
  /** The name of the `hdfs` subcommand, such as `storagepolicies`. */
  readonly name: string;
  readonly summary: string;
  readonly help: HelpTable;
  readonly commands: Readonly<Record<string, (call: AdminCall) => Promise<number> | number>>;
}

export function adminTool(tool: AdminTool): CommandDefinition {
  return hdfsTool({
    summary: `${tool.summary}: hdfs ${tool.name}`,
    usage: `hdfs ${tool.name} ${Object.keys(tool.commands).join('|')} [OPTION]...`,
    run: (process, args) => run(process, args, tool),
  });
}

async function run(process: HadoopProcess, args: readonly string[], tool: AdminTool) {
  const { sys } = process;
  const [name, ...rest] = args;
  if (name === undefined) return usage(sys, tool);
  if (name === '-help') return help(sys, tool, rest);

  const command = Object.hasOwn(tool.commands, name) && tool.commands[name];
  if (!command) {
    sys.stderr.write(`Can't understand command '${name}'\n`);
    if (!name.startsWith('-')) sys.stderr.write('Command names must start with dashes.\n');
    return usage(sys, tool);
  }

  try {
    const help = formatHelp(tool.help.get(name.slice(1))!);
    return await command(new AdminCall(process, name, help, rest));
  } catch (error) {
    if (error instanceof UsageError) return sys.fail(1, error.message);
    if (!(error instanceof JavaException)) throw error;
    return sys.fail(FAILED, prettify(error));
  }
}

/** Remote exceptions that clients unwrap to their own class (`unwrapRemoteException`). */
const KNOWN =
  /\.(AccessControl|FileNotFound|NoECPolicySet|[ND]SQuotaExceeded|SafeMode|SnapshotAccessControl)Exception$/;

/** The short name of the exception's class, and the first line of its message. */
function prettify({ javaClass, message, remote }: JavaException): string {
  const isKnown = !remote || KNOWN.test(javaClass);
  const name = isKnown ? javaClass.slice(javaClass.lastIndexOf('.') + 1) : 'RemoteException';
  return message === '' ? name : `${name}: ${message.split('\n')[0]}`;
}

function usage(sys: System, { name, help }: AdminTool): number {
  const lines = [...[...help.values()].map(({ synopsis }) => synopsis), '[-help <command-name>]'];
  const list = lines.map((line) => `          ${line}\n`).join('');
  sys.stderr.write(`Usage: bin/hdfs ${name} [COMMAND]\n${list}\n${GENERIC_USAGE}`);
  return 1;
}

function help(sys: System, tool: AdminTool, [name]: readonly string[]): number {
  if (name === undefined) {
    for (const commandHelp of tool.help.values()) sys.stderr.write(`${formatHelp(commandHelp)}\n`);
    return 1;
  }
  const found = tool.help.get(name);
  if (found) {
    sys.stderr.write(`${formatHelp(found)}\n`);
    return 0;
  }
  const names = [...tool.help.keys()];
  const list = `Valid help command names are:\n${names.join(', ')}`;
  return sys.fail(1, `Unknown command '${name}'.\n${list}\n`);
}

const formatHelp = ({ synopsis, about }: CommandHelp): string => `${synopsis}\n\n${about}\n`;
