/** `DNSToSwitchMapping`: maps hosts to racks, using a topology script or a mapping table. */

import type { System } from '../../../core/plugin/index.ts';
import { ioError, JavaException } from '../../../core/stdlib/java/index.ts';
import { joinBytes } from '../bytes-text.ts';
import type { Configuration } from '../conf/configuration.ts';
import { commonKeys } from '../keys.ts';
import type { Logger } from '../log/logger.ts';

export const DEFAULT_RACK = '/default-rack';
export const TABLE_MAPPING = 'org.apache.hadoop.net.TableMapping';

interface Context {
  readonly sys: System;
  readonly log: Logger;
}

type Resolve = (address: string) => Promise<string | undefined>;

export class RackMapping {
  /** `CachedDNSToSwitchMapping`: only successful lookups are cached. */
  private readonly known = new Map<string, string>();

  private constructor(private readonly resolve: Resolve) {}

  /** Returns the configured mapping, or undefined if there is none and all hosts are in {@link DEFAULT_RACK}. */
  static of(process: Context, conf: Configuration): RackMapping | undefined {
    if (conf.read(commonKeys['net.topology.node.switch.mapping.impl']) === TABLE_MAPPING) {
      const file = conf.read(commonKeys['net.topology.table.file.name']);
      let table: ReadonlyMap<string, string> | undefined;
      return new RackMapping(async (address) => {
        table ??= readTable(process, file);
        return table.get(address) ?? DEFAULT_RACK;
      });
    }
    const script = conf.read(commonKeys['net.topology.script.file.name']);
    return script ? new RackMapping((address) => runScript(process, script, address)) : undefined;
  }

  /** Returns the rack of an address. If the lookup fails, logs the error and returns undefined. */
  async rackOf(address: string): Promise<string | undefined> {
    const rack = this.known.get(address) ?? (await this.resolve(address));
    if (rack !== undefined) this.known.set(address, rack);
    return rack;
  }

  /** `reloadCachedMappings(names)`: a script is asked again. A table is read only once, at the first lookup. */
  forget(address: string): void {
    this.known.delete(address);
  }
}

/** Runs the topology script (`ScriptBasedMapping`), which prints one rack for each argument. */
async function runScript(
  { sys, log }: Context,
  script: string,
  address: string,
): Promise<string | undefined> {
  const failed = (error: JavaException) => {
    log.warn('net.ScriptBasedMapping', `Exception running ${script} ${address} `, error);
    return undefined;
  };

  const exists = sys.disk.exists(script);
  if (!exists || !(sys.disk.stat(script).mode & 0o111)) {
    const why = exists ? '13, Permission denied' : '2, No such file or directory';
    const message = `Cannot run program "${script}" (in directory "${sys.cwd}"): error=${why}`;
    return failed(ioError(message));
  }

  const out: Uint8Array[] = [];
  const err: Uint8Array[] = [];
  const decode = (chunks: Uint8Array[]) => new TextDecoder().decode(joinBytes(chunks));

  // Run the script through bash, which resolves its `#!` line.
  const { code } = await sys.spawn(['bash', '-c', '"$0" "$@"', script, address], {
    stdin: 'null',
    stdout: { collect: (bytes) => out.push(bytes) },
    stderr: { collect: (bytes) => err.push(bytes) },
  }).exited;
  if (code !== 0) {
    return failed(new JavaException('ExitCodeException', `exitCode=${code}: ${decode(err)}`));
  }

  const words = decode(out).match(/\S+/g) ?? [];
  if (words.length === 1) return words[0];

  const text = `Script ${script} returned ${words.length} values when 1 were expected.`;
  log.error('net.ScriptBasedMapping', text);
  return undefined;
}

function readTable({ sys, log }: Context, file: string | undefined): ReadonlyMap<string, string> {
  const warn = (text: string) => log.warn('net.TableMapping', text);
  if (file && sys.disk.exists(file)) return parseRackTable(sys.disk.readText(file), warn);
  warn(file ? `${file} cannot be read.` : 'net.topology.table.file.name not configured. ');
  warn(`Failed to read topology table. ${DEFAULT_RACK} will be used for all nodes.`);
  return new Map();
}

/** Parses a `TableMapping` file, in which each line has an address and its rack. */
export function parseRackTable(
  text: string,
  warn?: (text: string) => void,
): ReadonlyMap<string, string> {
  const table = new Map<string, string>();
  for (const raw of text.split('\n')) {
    const line = raw.trim();
    if (line === '' || line.startsWith('#')) continue;
    const [host = '', rack, ...more] = line.split(/\s+/);
    if (rack === undefined || more.length > 0) {
      warn?.(`Line does not have two columns. Ignoring. ${line}`);
    } else table.set(host, rack);
  }

  return table;
}
