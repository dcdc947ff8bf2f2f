/**
 * Reports the options that the client does not know. It ignores them, so without type checks a misspelt `mode` would
 * silently make a persistent znode.
 */

import type { System } from '../../machine/system.ts';
import { CreateMode } from '../protocol/opcodes.ts';
import type { CreateOptions, MultiOp, ReadOp, ServerChange } from './operations.ts';
import type { ClientOptions, ConnectOptions, RemoveOptions } from './options.ts';

type Reporter = Pick<System, 'reportMistake'>;

/** The compiler demands that the list has exactly the keys of `T`. */
function namesOf<T>(all: Record<keyof T, true>): readonly string[] {
  return Object.keys(all);
}

const SHARED = {
  watcher: true,
  readOnly: true,
  requestTimeoutMs: true,
  maxReplyBytes: true,
  logger: true,
  properties: true,
} as const;

export const OPTIONS_OF = {
  connect: namesOf<ConnectOptions>({ timeout: true, waitMs: true, ...SHARED }),
  ZooKeeper: namesOf<ClientOptions>({ timeoutMs: true, renew: true, session: true, ...SHARED }),
  create: namesOf<CreateOptions>({ mode: true, acl: true, ttlMs: true }),
  removeWatches: namesOf<RemoveOptions>({ local: true }),
  reconfig: namesOf<ServerChange>({
    joining: true,
    leaving: true,
    members: true,
    fromVersion: true,
  }),
};

type Operation<Kind extends string> = Extract<MultiOp | ReadOp, Record<Kind, string>>;
/** Kind of operation -> its keys. */
type OperationKeys = Readonly<Record<string, readonly string[]>>;

const WRITES: OperationKeys = {
  create: namesOf<Operation<'create'>>({ create: true, data: true, options: true }),
  delete: namesOf<Operation<'delete'>>({ delete: true, version: true }),
  set: namesOf<Operation<'set'>>({ set: true, data: true, version: true }),
  check: namesOf<Operation<'check'>>({ check: true, version: true }),
};
const READS: OperationKeys = { get: ['get'], children: ['children'] };

const MODES = Object.keys(CreateMode);
const ALL_OPTIONS = [OPTIONS_OF, WRITES, READS].flatMap((table) => Object.values(table).flat());
/** Words with which other clients ask for what ours would do in another way. */
const MEANINGFUL = /ephemeral|sequen|persistent|container|flags|watch|recursive|parents|makepath/i;

export function checkOptions(
  sys: Reporter,
  call: string,
  options: unknown,
  known: readonly string[],
): void {
  if (options === undefined || options === null) return;
  // As in `create(path, data, 'ephemeral')`.
  if (typeof options !== 'object') return report(sys, call, String(options), known, false);
  for (const [name, value] of Object.entries(options)) {
    if (known.includes(name) || value === undefined) continue;
    const isMeant = ALL_OPTIONS.includes(name) || MEANINGFUL.test(name) || MODES.includes(value);
    report(sys, call, name, known, !isMeant);
  }
}

/** Checks an argument that must be one of several words, such as a mode. */
export function checkChoice(sys: Reporter, call: string, given: string, choices: object): void {
  if (!Object.hasOwn(choices, given)) report(sys, call, String(given), Object.keys(choices), false);
}

export function checkCreateOptions(sys: Reporter, call: string, options: CreateOptions = {}): void {
  checkOptions(sys, call, options, OPTIONS_OF.create);
  checkChoice(sys, call, options?.mode ?? 'persistent', CreateMode);
}

export function checkWrite(sys: Reporter, operation: MultiOp): void {
  if (!('create' in operation))
    return checkOptions(sys, 'multi', operation, keysOf(operation, WRITES));
  checkOptions(sys, 'multi', operation, [...WRITES.create!, ...OPTIONS_OF.create]);
  for (const option of OPTIONS_OF.create.filter(
    (name) => Reflect.get(operation, name) !== undefined,
  ))
    sys.reportMistake({ code: 'check/misplaced-option', facts: { call: 'multi', option } });
  checkCreateOptions(sys, 'multi', operation.options);
}

export function checkRead(sys: Reporter, operation: ReadOp): void {
  checkOptions(sys, 'multiRead', operation, keysOf(operation, READS));
}

/** The keys of the operation's kind, or the kinds if it has none. */
function keysOf(operation: object, table: OperationKeys): readonly string[] {
  const kinds = Object.keys(table);
  const kind = kinds.find((candidate) => candidate in operation);
  return kind === undefined ? kinds : table[kind]!;
}

function report(
  sys: Reporter,
  call: string,
  option: string,
  known: readonly string[],
  isMinor: boolean,
): void {
  sys.reportMistake({
    code: 'check/unknown-option',
    facts: { call, option, known: known.map((name) => `\`${name}\``).join(', ') },
    spelling: { given: option, known },
    isMinor,
  });
}
