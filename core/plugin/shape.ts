/** Validates the structure of a plugin, since JavaScript does not detect misspelt keys. */

import { QuorateError } from '../errors/quorate-error.ts';
import { didYouMean, nearest } from './names.ts';
import { formatList } from './problem.ts';

type Kind = 'text' | 'texts' | 'function' | 'bool' | 'map' | 'options' | 'texts by name' | 'model';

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
      facts: 'function',
      teaches: 'text',
      holds: 'text',
      ends: 'text',
    },
  },
  roles: {
    noun: 'role',
    shape: {
      summary: 'text!',
      aliases: 'texts',
      states: 'texts!',
      standing: 'texts by name',
      electorate: 'function',
      next: 'map',
      rankIs: 'text',
      hooks: 'texts by name',
      jvm: 'bool',
      startedWith: 'text',
      startup: 'map',
      runsOn: 'function',
      impliedOn: 'function',
      decidedBy: 'text',
      port: 'function',
      isServed: 'bool',
      serving: 'map',
      ports: 'function',
      webPort: 'function',
      tls: 'function',
      id: 'function',
      ready: 'map',
      main: 'function!',
    },
  },
  commands: {
    noun: 'command',
    shape: {
      summary: 'text!',
      usage: 'text!',
      example: 'map',
      jvm: 'bool',
      startup: 'map',
      setuid: 'bool',
      repl: 'map',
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
      draw: 'function',
      begin: 'function!',
      end: 'function',
      tookEffect: 'function',
    },
  },
  expectations: {
    noun: 'expectation',
    shape: {
      summary: 'text!',
      options: 'options!',
      example: 'map!',
      kinds: 'function',
      probes: 'function',
      check: 'function!',
    },
  },
  invariants: {
    noun: 'invariant',
    shape: { summary: 'text!', start: 'function!', on: 'map!' },
  },
  workloads: {
    noun: 'workload',
    shape: {
      summary: 'text!',
      options: 'options!',
      example: 'map!',
      measures: 'map',
      model: 'model',
      fromCluster: 'function',
      main: 'function!',
    },
  },
  measures: {
    noun: 'measure',
    shape: {
      about: 'text!',
      unit: 'text!',
      isHarm: 'bool',
      start: 'function!',
      on: 'map!',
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
      change: 'function',
    },
  },
  advice: { noun: 'advice', shape: { summary: 'text!', check: 'function!' } },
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
  service: 'map',
  storms: 'map',
  procedures: 'map',
  services: 'texts',
  archives: 'map',
  image: 'map',
  conf: 'function',
  formatted: 'function',
  running: 'function',
};

const STORMS: Shape = {
  workloads: 'function',
  prepare: 'function',
  commands: 'function',
  audits: 'function',
  keys: 'function',
  causes: 'function',
};

const SERVICE: Shape = {
  name: 'text!',
  workload: 'function',
  masters: 'texts by name',
  workers: 'texts',
  lostWork: 'function',
  worstCaseWorkload: 'function',
  arrange: 'function',
  busy: 'function',
  handOver: 'function',
  sessionKey: 'text',
  cures: 'function',
};

const KIND_DESCRIPTIONS: Readonly<Record<Kind, string>> = {
  text: 'a string',
  texts: 'a list of strings',
  function: 'a function',
  bool: '`true` or `false`',
  map: 'an object',
  options: 'an object of `t.*` types',
  'texts by name': 'an object of strings',
  model: 'a name, an object or a function',
};

/** Returns all errors in the structure of a plugin. `plugin` is its name. */
export function shapeErrors(value: object, plugin: string): readonly QuorateError[] {
  const errors = checkShape(value, PLUGIN, { plugin, where: '' });
  const { service, storms } = value as { service?: unknown; storms?: unknown };
  if (isRecord(storms)) errors.push(...checkShape(storms, STORMS, { plugin, where: '`storms`' }));
  if (isRecord(service))
    errors.push(...checkShape(service, SERVICE, { plugin, where: '`service`' }));
  for (const [key, { noun, shape }] of Object.entries(SECTIONS)) {
    const definitions = (value as Record<string, unknown>)[key];
    if (!isRecord(definitions)) continue;
    for (const [name, definition] of Object.entries(definitions)) {
      const where = `${noun} \`${name}\``;
      if (isRecord(definition)) errors.push(...checkShape(definition, shape, { plugin, where }));
      else errors.push(wrongShape(plugin, `its ${where}`, 'an object', definition));
    }
  }
  return errors;
}

interface Place {
  readonly plugin: string;
  /** Empty for the plugin itself. */
  readonly where: string;
}

function checkShape(value: object, shape: Shape, { plugin, where }: Place): QuorateError[] {
  const errors: QuorateError[] = [];
  const keys = Object.keys(shape);
  const given = Object.entries(value).filter(([, field]) => field !== undefined);
  const misspelt = new Set<string>();
  for (const [key, field] of given) {
    const wanted = shape[key];
    if (wanted === undefined) {
      const hint = didYouMean(key, keys);
      if (hint !== undefined) misspelt.add(nearest(key, keys)!);
      const parameters = { plugin, key, where: where === '' ? 'it' : `its ${where}` };
      errors.push(
        new QuorateError(
          'plugin/unknown-key',
          parameters,
          hint ?? `its keys are ${formatList(keys)}`,
        ),
      );
      continue;
    }
    const kind = wanted.replace('!', '') as Kind;
    const what = where === '' ? `\`${key}\`` : `\`${key}\` of its ${where}`;
    if (!fits(field, kind)) errors.push(wrongShape(plugin, what, KIND_DESCRIPTIONS[kind], field));
  }
  for (const key of keys) {
    const missing = shape[key]?.endsWith('!') && !given.some(([name]) => name === key);
    if (!missing || misspelt.has(key)) continue;
    const wanted = KIND_DESCRIPTIONS[shape[key]?.replace('!', '') as Kind];
    const parameters = { plugin, where: where === '' ? 'it' : `its ${where}`, key, wanted };
    errors.push(new QuorateError('plugin/missing-key', parameters));
  }
  return errors;
}

function wrongShape(plugin: string, what: string, wanted: string, got: unknown): QuorateError {
  return new QuorateError('plugin/wrong-shape', { plugin, what, wanted, got: describeValue(got) });
}

function fits(value: unknown, kind: Kind): boolean {
  switch (kind) {
    case 'text':
      return typeof value === 'string';
    case 'texts':
      return Array.isArray(value) && value.every((item) => typeof item === 'string');
    case 'function':
      return typeof value === 'function';
    case 'bool':
      return typeof value === 'boolean';
    case 'map':
      return isRecord(value);
    case 'model':
      return typeof value === 'string' || typeof value === 'function' || isRecord(value);
    case 'options':
      return isRecord(value) && Object.values(value).every(isType);
    case 'texts by name':
      return isRecord(value) && Object.values(value).every((item) => typeof item === 'string');
  }
}

function isType(value: unknown): boolean {
  return isRecord(value) && typeof value.read === 'function';
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function describeValue(value: unknown): string {
  if (value === null) return '`null`';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'an object';
  if (typeof value === 'string') return 'a string';
  return `a ${typeof value}`;
}
