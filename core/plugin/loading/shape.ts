/** Validates the structure of a plugin, since JavaScript does not detect misspelt keys. */

import { QuorateError } from '../../base/errors/quorate-error.ts';
import { isRecord } from '../../base/util/records.ts';
import { formatSuggestion, nearest } from '../values/names.ts';
import { formatList } from '../values/problem.ts';

const isText = (value: unknown) => typeof value === 'string';
const isFunction = (value: unknown) => typeof value === 'function';
const isType = (value: unknown) => isRecord(value) && isFunction(value.read);
const isRecordOf = (isValid: (item: unknown) => boolean) => (value: unknown) =>
  isRecord(value) && Object.values(value).every(isValid);

/** For each kind of value: its description in error messages, and a predicate that checks it. */
const KINDS = {
  text: ['a string', isText],
  texts: ['a list of strings', (value) => Array.isArray(value) && value.every(isText)],
  function: ['a function', isFunction],
  bool: ['`true` or `false`', (value) => typeof value === 'boolean'],
  predicate: [
    '`true`, `false` or a function',
    (value) => typeof value === 'boolean' || isFunction(value),
  ],
  number: ['a positive number', (value) => typeof value === 'number' && value > 0],
  map: ['an object', isRecord],
  list: ['a list', Array.isArray],
  options: ['an object of `t.*` types', isRecordOf(isType)],
  'texts by name': ['an object of strings', isRecordOf(isText)],
  'lists by name': [
    'an object of lists of strings',
    isRecordOf((list) => Array.isArray(list) && list.every(isText)),
  ],
  model: [
    'a name, an object or a function',
    (value) => isText(value) || isFunction(value) || isRecord(value),
  ],
} satisfies Record<string, [string, (value: unknown) => boolean]>;

type Kind = keyof typeof KINDS;

/** Key -> expected type; `!` marks required keys. */
type Shape = Readonly<Record<string, Kind | `${Kind}!`>>;

/** The sections of a plugin with named definitions: the noun for messages, and their shape. */
const SECTIONS: Readonly<Record<string, { readonly noun: string; readonly shape: Shape }>> = {
  events: {
    noun: 'event',
    shape: {
      fields: 'options!',
      sentence: 'function!',
      importance: 'text',
      isDamage: 'predicate',
      facts: 'function',
      holds: 'text',
      ends: 'text',
    },
  },
  roles: {
    noun: 'role',
    shape: {
      summary: 'text!',
      aliases: 'texts',
      initScript: 'text',
      states: 'texts!',
      standing: 'texts by name',
      unknownState: 'text',
      idleState: 'function',
      takesTurnsAt: 'text',
      electorate: 'function',
      group: 'function',
      quorum: 'map',
      membership: 'map',
      joins: 'map',
      holders: 'map',
      next: 'map',
      rankIs: 'text',
      hooks: 'texts by name',
      jvm: 'bool',
      startedWith: 'text',
      account: 'text',
      startup: 'map',
      exitDelay: 'map',
      runsOn: 'function',
      impliedOn: 'function',
      decidedBy: 'text',
      files: 'texts',
      port: 'function',
      isServed: 'bool',
      serving: 'map',
      ports: 'function',
      webPort: 'function',
      tls: 'function',
      id: 'function',
      ready: 'map',
      readyWithinMs: 'number',
      main: 'function!',
    },
  },
  commands: {
    noun: 'command',
    shape: {
      summary: 'text!',
      usage: 'text!',
      example: 'map',
      jpsNames: 'texts',
      jvm: 'bool',
      startup: 'map',
      javaVariables: 'texts',
      setuid: 'bool',
      repl: 'map',
      isQuery: 'function',
      main: 'function!',
      name: 'text',
      kind: 'text',
    },
  },
  faults: {
    noun: 'fault',
    shape: {
      summary: 'text!',
      options: 'options!',
      example: 'map!',
      kinds: 'texts',
      noEffect: 'function',
      ignoredOptions: 'function',
      tornHosts: 'function',
      draw: 'function',
      begin: 'function!',
      end: 'function',
      describe: 'function',
      isAtCall: 'bool',
      tookEffect: 'function',
    },
  },
  expectations: {
    noun: 'expectation',
    shape: {
      summary: 'text!',
      options: 'options!',
      example: 'map!',
      commands: 'map',
      noCommand: 'text',
      kinds: 'function',
      conflict: 'function',
      selectors: 'function',
      probes: 'function',
      furtherProbes: 'function',
      subjects: 'function',
      namedSubject: 'function',
      tracked: 'bool',
      check: 'function!',
    },
  },
  invariants: {
    noun: 'invariant',
    shape: {
      summary: 'text!',
      start: 'function!',
      on: 'map!',
      background: 'map',
      dataOf: 'text',
      afterLoss: 'function',
      excused: 'function',
      notes: 'function',
    },
  },
  workloads: {
    noun: 'workload',
    shape: {
      summary: 'text!',
      options: 'options!',
      example: 'map!',
      measures: 'map',
      model: 'model',
      serverRole: 'text',
      countsLosses: 'bool',
      isWrite: 'function',
      fromCluster: 'function',
      placeOfKeys: 'function',
      prepare: 'function',
      main: 'function!',
    },
  },
  measures: {
    noun: 'metric',
    shape: {
      about: 'text!',
      unit: 'text!',
      isHarm: 'bool',
      start: 'function!',
      on: 'map!',
      onChange: 'function',
      tracked: 'bool',
      value: 'function!',
      evidence: 'function',
      takeover: 'map',
    },
  },
  failureModes: {
    noun: 'failure mode',
    shape: {
      matches: 'function!',
      needs: 'function',
      why: 'text!',
      fix: 'text!',
      cost: 'text',
      saferFix: 'text',
      tooFew: 'text',
      structuralFix: 'function',
      foresee: 'function',
      change: 'function',
    },
  },
  advice: {
    noun: 'advice',
    shape: {
      summary: 'text!',
      check: 'function!',
      stopsService: 'bool',
      needsLog: 'bool',
      symptoms: 'texts',
    },
  },
};

const PLUGIN: Shape = {
  name: 'text!',
  summary: 'text!',
  version: 'text',
  requires: 'texts by name',
  configuration: 'map',
  namedHosts: 'function',
  missingConf: 'function',
  importing: 'map',
  releases: 'map',
  ...Object.fromEntries(Object.keys(SECTIONS).map((kind) => [kind, 'map' as const])),
  roleOf: 'function',
  serviceOf: 'function',
  watchCaveats: 'function',
  strictRules: 'list',
  service: 'map',
  writes: 'map',
  redundancy: 'map',
  storms: 'map',
  calls: 'lists by name',
  procedures: 'map',
  routineErrors: 'texts',
  services: 'texts',
  archives: 'map',
  image: 'map',
  conf: 'function',
  wiring: 'function',
  formatted: 'function',
  running: 'function',
};

const STORMS: Shape = {
  workloads: 'function',
  prepare: 'function',
  commands: 'function',
  audits: 'function',
  keys: 'function',
};

const HEALTH_CHECK: Shape = { kinds: 'texts', asks: 'texts by name', check: 'function!' };

const WRITES: Shape = { ...HEALTH_CHECK, target: 'function', attempt: 'function' };
const REDUNDANCY: Shape = { ...HEALTH_CHECK, asksFurther: 'function' };

const HOLDERS: Shape = {
  about: 'text!',
  example: 'text!',
  accepts: 'function!',
  probes: 'function!',
  hosts: 'function!',
  whyUnknown: 'function',
};

const SERVICE: Shape = {
  name: 'text!',
  workload: 'function',
  masters: 'texts by name',
  workers: 'texts',
  replicas: 'function',
  lostWork: 'function',
  workerTimeout: 'function',
  idleSessions: 'function',
  worstCaseWorkload: 'function',
  arrange: 'function',
  beforeBusy: 'function',
  worstMoment: 'function',
  busy: 'function',
  voteOf: 'function',
  knownBugs: 'map',
  handOver: 'function',
  sessionKey: 'text',
  isBatch: 'bool',
};

/** Returns all errors in the structure of a plugin. `plugin` is its name. */
export function validatePluginShape(value: object, plugin: string): readonly QuorateError[] {
  const errors = checkShape(value, PLUGIN, plugin);
  const { service, storms, writes, redundancy } = value as Record<string, unknown>;
  if (isRecord(writes)) errors.push(...checkShape(writes, WRITES, plugin, 'its `writes`'));
  if (isRecord(redundancy))
    errors.push(...checkShape(redundancy, REDUNDANCY, plugin, 'its `redundancy`'));
  if (isRecord(storms)) errors.push(...checkShape(storms, STORMS, plugin, 'its `storms`'));
  if (isRecord(service)) errors.push(...checkShape(service, SERVICE, plugin, 'its `service`'));

  for (const [key, { noun, shape }] of Object.entries(SECTIONS)) {
    const definitions = (value as Record<string, unknown>)[key];
    if (!isRecord(definitions)) continue;
    for (const [name, definition] of Object.entries(definitions)) {
      const where = `its ${noun} \`${name}\``;
      if (isRecord(definition)) errors.push(...checkShape(definition, shape, plugin, where));
      else errors.push(wrongShape(plugin, where, 'an object', definition));
      const holders = key === 'roles' && isRecord(definition) && definition.holders;
      if (isRecord(holders))
        errors.push(...checkShape(holders, HOLDERS, plugin, `\`holders\` of ${where}`));
    }
  }

  return errors;
}

/** `where` names the checked object in error messages. The default, "it", refers to the plugin itself. */
function checkShape(value: object, shape: Shape, plugin: string, where = 'it'): QuorateError[] {
  const errors: QuorateError[] = [];
  const keys = Object.keys(shape);
  const kindOf = (key: string) => KINDS[shape[key]!.replace('!', '') as Kind];

  const missing = new Set(keys.filter((key) => shape[key]!.endsWith('!')));
  for (const [key, field] of Object.entries(value)) {
    if (field === undefined) continue;
    if (shape[key] === undefined) {
      // A misspelt key is not also reported as missing.
      const meant = nearest(key, keys);
      if (meant !== undefined) missing.delete(meant);
      const hint = formatSuggestion(meant) ?? `valid keys: ${formatList(keys)}`;
      errors.push(new QuorateError('plugin/unknown-key', { plugin, key, where }, hint));
      continue;
    }

    missing.delete(key);
    const [wanted, isValid] = kindOf(key);
    const what = where === 'it' ? `\`${key}\`` : `\`${key}\` of ${where}`;
    if (!isValid(field)) errors.push(wrongShape(plugin, what, wanted, field));
  }

  for (const key of missing) {
    const [wanted] = kindOf(key);
    errors.push(new QuorateError('plugin/missing-key', { plugin, where, key, wanted }));
  }
  return errors;
}

function wrongShape(plugin: string, what: string, wanted: string, got: unknown): QuorateError {
  return new QuorateError('plugin/wrong-shape', { plugin, what, wanted, got: describeValue(got) });
}

function describeValue(value: unknown): string {
  if (value === null) return '`null`';
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}
