/** Commands for throttle quotas. */

import { scanRows } from '../../client/operations.ts';
import {
  QUOTA_TABLE,
  type QuotaOwner,
  type QuotaUnit,
  readQuotas,
  type StoredQuota,
  THROTTLE_TYPES,
  type Throttle,
  type ThrottleType,
} from '../../protocols/quotas.ts';
import { argumentError, integer, optionsArgument, refuseOptions, tableName } from '../arguments.ts';
import type { CommandGroup, Shell, ShellCommand } from '../command.ts';
import { patternMatcher } from '../results.ts';
import { notModelled, RubyError } from '../ruby/errors.ts';
import { type Hash, rubyToString, type Value } from '../ruby/values.ts';

const SIZES = 'BKMGTP';

export const quotas: CommandGroup = {
  set_quota: {
    takes: [0, 1],
    about:
      "Limit the requests of a user, table or namespace, or of all clients of each RegionServer:\n'10req/sec' or '5M/min'. THROTTLE_TYPE is READ, WRITE or REQUEST. RegionServers notice it after\nhbase.quota.refresh.period.",
    examples: [
      "set_quota TYPE => THROTTLE, USER => 'u1', LIMIT => '10req/sec'",
      "set_quota TYPE => THROTTLE, THROTTLE_TYPE => WRITE, TABLE => 't1', LIMIT => '10M/sec'",
      "set_quota TYPE => THROTTLE, TABLE => 't1', LIMIT => NONE",
    ],
    async run(shell, given?: Value) {
      const options = optionsArgument(given);
      refuseOptions(options, ['GLOBAL_BYPASS']);

      const type = options.get('TYPE');
      if (type === undefined) throw new RubyError('RuntimeError', 'Expected TYPE argument');
      if (rubyToString(type) === 'SPACE') throw notModelled('Quotas for space are');
      if (rubyToString(type) !== 'THROTTLE') {
        throw new RubyError('RuntimeError', `Invalid TYPE argument. got ${rubyToString(type)}`);
      }

      const owner = ownerOf(options);
      const kind = options.get('THROTTLE_TYPE');
      const limit = rubyToString(options.get('LIMIT') ?? null);
      if (limit === 'NONE') {
        const only = kind === undefined ? {} : { type: throttleType(rubyToString(kind)) };
        return shell.ask((master) => master.removeQuota({ owner, ...only }));
      }

      const throttle = throttleOf(limit, rubyToString(kind ?? 'REQUEST'), options);
      await shell.ask((master) => master.setQuota({ owner, throttle }));
    },
  },
  list_quotas: {
    takes: [0, 1],
    about: 'List the quotas, all or those of a USER, TABLE or NAMESPACE.',
    examples: ['list_quotas', "list_quotas TABLE => 't1'", 'list_quotas LIMIT => 10'],
    async run(shell, given?: Value) {
      const options = optionsArgument(given);
      shell.console.header('OWNER', 'QUOTAS');

      const isUser = patternMatcher(options.get('USER'));
      const isTable = patternMatcher(options.get('TABLE'));
      const isNamespace = patternMatcher(options.get('NAMESPACE'));
      const found = (await allQuotas(shell)).filter(
        ({ owner }) =>
          isUser(owner.user ?? '') &&
          isTable(owner.table ?? '') &&
          isNamespace(owner.namespace ?? ''),
      );

      const lines = found.flatMap(({ owner, throttles }) =>
        throttles.map((throttle) => [ownerText(owner), throttleText(throttle)] as const),
      );
      const limit = options.has('LIMIT') ? integer(options.get('LIMIT'), 'LIMIT') : lines.length;
      for (const line of lines.slice(0, limit)) shell.console.row(...line);
      shell.console.footer(Math.min(limit, lines.length));
    },
  },
  enable_rpc_throttle: throttleSwitch(true),
  disable_rpc_throttle: throttleSwitch(false),
};

function throttleSwitch(enabled: boolean): ShellCommand {
  return {
    about: `${enabled ? 'Let' : 'Do not let'} quotas slow down clients. Returns what it was.`,
    async run(shell) {
      const was = await shell.ask((master) => master.switchRpcThrottle({ enabled }));
      shell.console.row(`Previous rpc throttle state : ${was}`);
      return was;
    },
  };
}

/** Reads all quotas. Returns an empty list if quotas are disabled and `hbase:quota` does not exist. */
async function allQuotas(shell: Shell): Promise<readonly StoredQuota[]> {
  const admin = await shell.admin();
  if (!(await admin.tableState(QUOTA_TABLE))) return [];
  return (await shell.connection.table(QUOTA_TABLE).scan(scanRows()).all()).flatMap(readQuotas);
}

/** Prints the quota section at the end of `describe` and `describe_namespace`. */
export async function printQuotasOf(shell: Shell, owner: QuotaOwner): Promise<void> {
  const admin = await shell.admin();
  if (!(await admin.tableState(QUOTA_TABLE))) return shell.console.line('Quota is disabled');
  const own = (await allQuotas(shell)).filter(
    (quota) => JSON.stringify(quota.owner) === JSON.stringify(owner),
  );
  const texts = own.flatMap(({ throttles }) => throttles.map(throttleText));
  shell.console.line('\nQUOTAS');
  for (const text of texts) shell.console.line(text);
  shell.console.footer(texts.length);
}

function ownerOf(options: Hash): QuotaOwner {
  const textIn = (name: string): string | undefined =>
    options.has(name) ? rubyToString(options.get(name) ?? null) : undefined;
  const [user, namespace] = [textIn('USER'), textIn('NAMESPACE')];
  const table = options.has('TABLE') ? tableName(options.get('TABLE')) : undefined;
  if (user !== undefined) return { user, ...(table ? { table } : namespace ? { namespace } : {}) };
  if (table !== undefined) return { table };
  if (namespace !== undefined) return { namespace };
  if (options.has('REGIONSERVER')) return { regionServer: 'all' };
  const text = 'One of USER, TABLE, NAMESPACE or REGIONSERVER must be specified';
  throw new RubyError('RuntimeError', text);
}

function throttleType(text: string): ThrottleType {
  if (Object.hasOwn(THROTTLE_TYPES, text)) return text as ThrottleType;
  const known = Object.keys(THROTTLE_TYPES).join(', ');
  throw argumentError(`There is no throttle type ${text}. Use one of ${known}`);
}

/** Parses a limit such as `10req/sec` or `5K/min`. */
function throttleOf(text: string, kind: string, options: Hash): Throttle {
  const [, digits, what, unit] =
    /^(\d+)(req|cu|[bkmgtp])\/(sec|min|hour|day)$/.exec(text.toLowerCase()) ?? [];
  if (!digits || !what) throw argumentError('Invalid throttle limit syntax');
  if (what === 'cu') throw notModelled('Capacity units are');
  const power = what === 'req' ? 0 : SIZES.indexOf(what.toUpperCase());
  const limit = Number(digits) * 1024 ** power;
  if (limit <= 0) throw argumentError('Invalid throttle limit, must be greater than 0');
  const scope = rubyToString(options.get('SCOPE') ?? 'MACHINE').toUpperCase();
  if (scope !== 'MACHINE') throw notModelled(`The scope ${scope} is`);
  const type = throttleType(`${kind}_${what === 'req' ? 'NUMBER' : 'SIZE'}`);
  return { type, limit, unit: unit as QuotaUnit, scope };
}

function ownerText({ user, table, namespace, regionServer }: QuotaOwner): string {
  const parts = { USER: user, TABLE: table, NAMESPACE: namespace, REGIONSERVER: regionServer };
  const given = Object.entries(parts).filter(([, value]) => value !== undefined);
  return given.map(([name, value]) => `${name} => ${value}`).join(', ');
}

function throttleText({ type, limit, unit, scope }: Throttle): string {
  const size = type.endsWith('_SIZE') ? sizeText(limit) : `${limit}req`;
  return `TYPE => THROTTLE, THROTTLE_TYPE => ${type}, LIMIT => ${size}/${unit}, SCOPE => ${scope}`;
}

/** `5.00K` */
function sizeText(bytes: number): string {
  const power = Math.min(SIZES.length - 1, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return power === 0 ? `${bytes}B` : `${(bytes / 1024 ** power).toFixed(2)}${SIZES[power]}`;
}
