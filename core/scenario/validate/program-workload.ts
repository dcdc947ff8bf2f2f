/** Parses a program's `workload:`: the request for each operation of the data model, and how to interpret responses. */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { msg } from '../../base/errors/message.ts';
import type {
  AnswerPattern,
  OperationPlan,
  RequestPlan,
  WorkloadPlan,
} from '../../plugin/declarations/programs.ts';
import { COLLECTION_WRITES, isCollectionName } from '../../plugin/history/collections/types.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { findPlaceholders } from '../../plugin/values/placeholders.ts';
import { formatList, type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, SourceNode } from '../../plugin/values/source.ts';
import { declares, type ReadContext } from '../../plugin/values/type.ts';
import { t } from '../../plugin/values/types.ts';
import { CLIENT_DEFAULTS, COLLECTION_OPTIONS } from '../../plugin/workload/definition.ts';
import { type BuiltInModel, MODEL_OPERATIONS, NO_MODEL } from '../../plugin/workload/operations.ts';
import { checkAdapter } from './program-adapter.ts';
import { createMapType, linePatterns } from './program-types.ts';
import { entryOf } from './shape.ts';

type ModelOperations = (typeof MODEL_OPERATIONS)[BuiltInModel];

const METHOD_AND_PATH = /^[A-Z]+ \//;
const PATH_CHARACTER = /[./]/;

const INPUT_FIELDS = ['key', 'expected', 'value', 'client'];
const NAMES: ReadonlySet<string> = new Set([...INPUT_FIELDS, 'server', 'login']);

const code = t.quantity(t.int(), { about: 'the HTTP status, or the exit status', optional: true });

const codeAndText = createMapType(msg`[answer] an answer`, {
  code,
  text: linePatterns({ about: 'a substring of the body or output', optional: true }),
})();

/** A response pattern: `503`, `500..599`, or `{ code: 500, text: not the leader }`. */
const answer = declares<AnswerPattern>({
  kind: 'matcher',
  schema: () => ({ anyOf: [code.schema(), codeAndText.schema()] }),
  read(node, context) {
    if (node.kind === 'map') return codeAndText.read(node, context);
    const matcher = code.read(node, context);
    return matcher && { code: matcher };
  },
})();

const answers = (about: string) => t.list(answer, { about, optional: true });

/** A string in which the workload fills in `${{ key }}` and other input fields. */
const template = declares<string>({
  kind: 'text',
  schema: () => t.text().schema(),
  read(node, context) {
    const absent = (name: string) =>
      didYouMean(name, NAMES) ?? msg`[there-are] available: ${formatList([...NAMES])}`;
    const templateContext: ReadContext = {
      ...context,
      bound: NAMES,
      boundKind: () => 'text',
      absent,
    };
    return t.text().read(node, templateContext);
  },
});

const REQUEST_OPTIONS = {
  http: template({ about: "the request's method and path", optional: true }),
  body: template({ about: 'the body of the request', optional: true }),
  headers: t.map(template(), { about: 'the headers of the request', optional: true }),
  run: template({ about: 'a command line to run instead of a request', optional: true }),
};

const login = createMapType('`login`', {
  ...REQUEST_OPTIONS,
  output: t.text({
    about: 'the field of a JSON response that holds the token; default: the whole response',
    optional: true,
  }),
});

const operation = createMapType(msg`[operation] an operation`, {
  ...REQUEST_OPTIONS,
  output: t.text({
    about: 'the field of a JSON response that holds the result, such as `data.value`',
    optional: true,
  }),
  ok: answers('answers that mean success; default: the statuses 200 to 299, or exit status 0'),
  empty: answers('answers that mean that there is no value'),
  mismatch: answers('answers that mean that a compare-and-set has found another value'),
  failed: answers('answers after which the operation will never take effect'),
  unknown: answers(
    'answers after which it may still take effect; the default for unlisted answers',
  ),
});

const { most } = SIZE_LIMITS.clients;
const OPERATIONS_BY_MODEL: Readonly<Record<string, ModelOperations>> = {
  ...MODEL_OPERATIONS,
  [NO_MODEL]: { read: [] },
};
const MODEL_NAMES = Object.keys(OPERATIONS_BY_MODEL);
const MODEL_LIST = formatList(MODEL_NAMES, 'or');

const COLLECTION_KEYS = {
  ...COLLECTION_OPTIONS,
  'first-value': t.int({
    about:
      'with `set` or `append`: the lowest value to write. A read may then return any JSON or text that has the values',
    min: 1_000_000,
    max: 2_000_000_000,
    optional: true,
  }),
};

export const workloadType = createMapType('`workload`', {
  model: t.text({ about: `${MODEL_LIST}, or the path of a script that exports a model` }),
  operations: t.map(operation(), { about: 'how each operation of the model is sent' }),
  adapter: t.text({
    about: 'another program, which runs on each client host and gets the `http` operations',
    optional: true,
  }),
  clients: t.int({
    about: 'the number of clients',
    min: 1,
    max: most,
    default: `${CLIENT_DEFAULTS.clients}`,
  }),
  keys: t.int({
    about: 'the number of keys',
    min: 1,
    max: most,
    default: `${CLIENT_DEFAULTS.keys}`,
  }),
  every: t.duration({
    about: "the average pause between a client's operations",
    positive: true,
    default: `${CLIENT_DEFAULTS.every / 1e6}s`,
  }),
  timeout: t.duration({
    about: 'how long a client waits for a response',
    positive: true,
    default: `${CLIENT_DEFAULTS.timeout / 1e6}s`,
  }),
  'must-answer': t.bool({
    about: '`explore` and `assess` then require the metric `timed-out` to be 0',
    optional: true,
  }),
  login: login({
    about:
      'a request that precedes the operations. They send its cookies, and `${{ login }}` is its result',
    optional: true,
  }),
  ...COLLECTION_KEYS,
});

type WorkloadOptions = NonNullable<ReturnType<ReturnType<typeof workloadType>['read']>>;

interface Context extends ProblemSink {
  readonly cluster: MapNode;
  readonly program: MapNode;
  findScript(node: SourceNode): string | undefined;
}

/** Checks that the operations fit the model, and that each has a valid request. */
export function planWorkload(
  workload: WorkloadOptions,
  context: Context,
): WorkloadPlan | undefined {
  const node = entryOf(context.program, 'workload')!.value as MapNode;
  const modelNode = entryOf(node, 'model')!.value;
  const isBuiltIn = MODEL_NAMES.includes(workload.model);
  if (!isBuiltIn && !PATH_CHARACTER.test(workload.model)) {
    const parameters = { name: workload.model, builtIn: MODEL_LIST };
    const hint = didYouMean(workload.model, MODEL_NAMES);
    return report(context, 'cluster/unknown-model', parameters, modelNode.at, hint);
  }

  const modelOperations = isBuiltIn ? OPERATIONS_BY_MODEL[workload.model] : undefined;
  // This relies on each built-in model listing its read operation first.
  const [readOperation] = Object.keys(modelOperations ?? {});
  const { keyAt, value } = entryOf(node, 'operations')!;
  const { entries } = value as MapNode;
  const operations = entries.map((entry): OperationPlan => {
    const name = entry.key;
    const request = workload.operations[name]!;
    const { http } = request;
    const placeholders = placeholdersOf(request);
    const fields = INPUT_FIELDS.filter((field) => placeholders.includes(field));

    const isValidRequest = checkRequest(entry, request, context);
    if (isValidRequest && http !== undefined)
      checkRecipient(entry, workload, placeholders, context);
    if (placeholders.includes('login') && !workload.login)
      report(context, 'language/needs', { key: '${{ login }}', other: '`login`' }, entry.keyAt);
    if (modelOperations) checkFields(entry, fields, modelOperations, context);
    return { ...request, name, fields, isFinal: !modelOperations || name === readOperation };
  });
  if (!operations.some(({ isFinal }) => isFinal)) {
    const parameters = { where: '`operations`', key: readOperation ?? 'read', example: '' };
    const hint = msg`[without-operation-reads] without a read operation, every history is linearizable`;
    report(context, 'language/missing-key', parameters, keyAt, hint);
  }

  checkCollectionKeys(workload, node, context);
  if (workload.login) checkLogin(entryOf(node, 'login')!, workload.login, context);
  if (workload.adapter !== undefined)
    checkAdapter(workload.adapter, entryOf(node, 'adapter')!.value.at, context);

  const model = isBuiltIn ? workload.model : context.findScript(modelNode);
  const setsKeys = entryOf(node, 'keys') !== undefined;
  const { 'first-value': firstValue, 'must-answer': mustAnswer, ...options } = workload;
  if (model === undefined) return undefined;
  return { ...options, model, operations, setsKeys, firstValue, mustAnswer };
}

function placeholdersOf({ http, body, run, headers = {} }: RequestPlan): string[] {
  const texts = [http, body, run, ...Object.values(headers)];
  return texts.flatMap((text) => findPlaceholders(text ?? '').map(({ name }) => name));
}

/** A login belongs to no operation, so it has no key or value. */
function checkLogin(entry: MapEntry, request: RequestPlan, context: Context): void {
  checkRequest(entry, request, context);
  for (const name of placeholdersOf(request).filter((other) => other !== 'server'))
    report(context, 'language/unknown-value', { written: `\${{ ${name} }}` }, entry.keyAt);
}

function checkCollectionKeys(
  { model, operations }: WorkloadOptions,
  node: MapNode,
  reporter: ProblemSink,
): void {
  if (isCollectionName(model)) {
    const key = COLLECTION_WRITES[model];
    if (key in operations || Object.keys(operations).length > 1) return;
    const parameters = { where: '`operations`', key, example: '' };
    return report(reporter, 'language/missing-key', parameters, entryOf(node, 'operations')!.keyAt);
  }

  const collectionModels = formatList(['model: set', 'model: append'], 'or');
  for (const { key, keyAt } of node.entries) {
    if (key in COLLECTION_KEYS)
      report(reporter, 'language/needs', { key, other: collectionModels }, keyAt);
  }
}

/** Returns whether the operation has either `http`, as in `GET /path`, or `run` without any part of a request. */
function checkRequest(
  { key: name, keyAt, value }: MapEntry,
  { http, run, body, headers }: RequestPlan,
  context: Context,
): boolean {
  const hasPartsOfRequest = (http ?? body ?? headers) !== undefined;
  const isValid = run === undefined ? METHOD_AND_PATH.test(http ?? '') : !hasPartsOfRequest;
  if (isValid) return true;

  const at = entryOf(value as MapNode, 'http')?.value.at ?? keyAt;
  report(context, 'cluster/bad-operation', { name }, at);
  return false;
}

function checkRecipient(
  { key: name, keyAt }: MapEntry,
  { adapter }: WorkloadOptions,
  placeholders: readonly string[],
  context: Context,
): void {
  if (adapter === undefined) {
    if (!entryOf(context.program, 'http')) report(context, 'cluster/no-http-port', { name }, keyAt);
  } else if (!placeholders.includes('server')) {
    // Without `server`, the adapter cannot route the request, yet the final reads would claim to cover every server.
    report(context, 'cluster/field-not-sent', { name, field: '${{ server }}' }, keyAt);
  }
}

function checkFields(
  { key: name, keyAt }: MapEntry,
  fields: readonly string[],
  fieldsByOperation: ModelOperations,
  reporter: ProblemSink,
): void {
  const names = Object.keys(fieldsByOperation);
  if (!names.includes(name)) {
    const hint = didYouMean(name, names) ?? msg`[there-are] available: ${formatList(names)}`;
    const what = msg`[operation-model] an operation of this model`;
    return report(reporter, 'cluster/undeclared', { name, what }, keyAt, hint);
  }

  for (const field of fieldsByOperation[name]!.filter((needed) => !fields.includes(needed))) {
    report(reporter, 'cluster/field-not-sent', { name, field: `\${{ ${field} }}` }, keyAt);
  }

  // Reject `key` for a single-object model, since each key would address a separate object.
  if (fields.includes('key') && !fieldsByOperation[name]!.includes('key')) {
    report(reporter, 'cluster/model-without-keys', { name }, keyAt);
  }
}
