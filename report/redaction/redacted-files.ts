/**
 * Strips a cluster's configuration files of every value that the simulation does not read (the "unread" values),
 * so even unrecognised secrets stay out of reports and saved rows.
 */

import { posix } from 'node:path';
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { ConfPlan } from '../../core/plugin/cluster-plan.ts';
import type { ConfigurationFile } from '../../core/plugin/declarations/define.ts';
import {
  currentKeyName,
  typeOfKey,
  UNUSED_VALUE,
} from '../../core/plugin/keys/configuration-keys.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../../core/plugin/loading/reserved.ts';
import { nearestStrictly } from '../../core/plugin/values/names.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { DNS_CACHE_PROPERTIES } from '../../core/simulator/host/network/java-dns-cache.ts';
import {
  type IncludeReader,
  readHadoopXml,
  writeHadoopXml,
} from '../../core/stdlib/formats/hadoop-xml.ts';
import { propertyLine, readProperties } from '../../core/stdlib/formats/properties.ts';
import { isJaas, redactJaas, redactKerberos } from './login-files.ts';
import { isScript } from './readers/formats.ts';
import { isSecretValue } from './readers/settings.ts';
import { ScriptRedactor } from './script.ts';
import { isSecretName, type Secrets } from './secrets.ts';

const CONTINUATION_OR_LONE_CR = /\\\r?$|\r./;
/** Values too trivial to be secrets. They are kept, since daemons validate many keys that they do not use. */
const PLAIN = /^(|true|false|\*|(\$\{[\w.-]+\})+|org\.apache(\.[a-z\d]+)+\.[A-Z][a-z]\w*)$/;
/** A comma-separated list of decimal or hexadecimal numbers, each with an optional unit: `30s`, `0x1f`, `1.5,2`. */
const NUMBERS = /^([+-]?(0x[\da-f]{1,8}|[\d.]+(e-?\d+)?)[a-z]{0,2}\s*(,\s*|$))+$/i;
/** Keys whose value may be a secret even if it is a number. */
const NUMERIC_SECRET = /(pass\w*|pwd|secret|token|key|pin|credentials?|salt|\bid)$/i;
const VARIABLE_USE = /\$\{?(\w+)/g;
const ARGUMENT_USE = /\$\{?[1-9@*]|getopts/;
const EXTRA_BLANK_LINES = /^\n+|(?<=\n\n)\s*\n/g;
const SHELL_FENCING_METHOD = /^(\s*(?:power)?shell\()(.*)(?=\)\s*$)/gm;
const SHELL_VARIABLES = ['PATH', 'HOME', 'USER', 'IFS', 'JAVA_HOME', 'KRB5CCNAME'];
const JAVA_PROPERTIES = [
  'java.security.auth.login.config',
  'java.security.krb5.conf',
  ...DNS_CACHE_PROPERTIES,
];

interface RedactedCluster {
  readonly registry: Registry;
  readonly model: Pick<LoadedCluster['model'], 'hosts' | 'plugins' | 'programs'>;
}

type ValueRedactor = (key: string, value: string) => string;

export class ConfFileRedactor {
  /** The files that plugins declare, by their names under `conf:`. */
  private readonly declared: Registry['configurationFiles'];
  private readonly commands: ReadonlySet<string>;
  private readonly definitions: readonly ConfigurationFile[];
  /** The key prefixes of the simulated systems, such as `dfs` and `yarn`. */
  private readonly prefixes: ReadonlySet<string>;
  private readonly plans: readonly ConfPlan[];
  private readonly scripts: ScriptRedactor;
  /** Keys and `env.NAME` variables referenced by scripts, or by values that the simulation reads. */
  private readonly referenced = new Set<string>();
  /** Keys that are referenced only from unread or secret values. */
  private readonly mentioned = new Set<string>();

  /** @param steps the text of the user's steps. Names that they use in `$x`, `${x}` or `-confKey x` count as read */
  constructor(
    clusters: readonly RedactedCluster[],
    private readonly secrets: Secrets,
    steps: string,
  ) {
    this.declared = new Map(clusters.flatMap(({ registry }) => [...registry.configurationFiles]));
    this.commands = new Set(clusters.flatMap(({ registry }) => [...registry.commands.keys()]));
    this.definitions = [...this.declared.values()].map((file) => file.definition);
    this.prefixes = new Set(
      this.definitions.flatMap(({ keys }) => Object.keys(keys).map(prefixOf)),
    );
    this.plans = distinctPlans(clusters);
    this.scripts = this.createScriptRedactor(clusters.some(hasUserPrograms));

    this.followReferences(steps);
  }

  /** A user's programs are assumed to read every variable. */
  private createScriptRedactor(hasUserCode: boolean): ScriptRedactor {
    return new ScriptRedactor({
      secrets: this.secrets,
      readsVariable: (name) =>
        SHELL_VARIABLES.includes(name) ||
        this.referenced.has(`env.${name}`) ||
        this.isListed(name) ||
        hasUserCode,
      readsProperty: (name) =>
        JAVA_PROPERTIES.includes(name) || this.isRead(name.replace(/^zookeeper\./, '')),
      readsArguments: (command) => this.readsArguments(command),
    });
  }

  /** Notes every key and variable that the steps or a kept value refer to. */
  private followReferences(steps: string): void {
    this.noteReferences(steps);
    for (const [, name = ''] of steps.matchAll(VARIABLE_USE)) this.scripts.used.add(name);

    // Iterate to a fixed point: keeping a value also keeps the keys that it refers to, in any file.
    const countReferences = () =>
      this.referenced.size + this.mentioned.size + this.scripts.used.size;
    for (let previousCount = -1; previousCount < countReferences();) {
      previousCount = countReferences();
      for (const plan of this.plans) this.redactPlan(plan.name, plan);
    }
  }

  /** Returns a host's configuration file without its unread values. The result is compact, so line numbers change. */
  redactPlan(name: string, { text = '', keys = {} }: Partial<ConfPlan> = {}): string {
    if (this.formatOf(name) !== 'hadoop-xml')
      return this.redactText(name, text).replace(EXTRA_BLANK_LINES, '');

    // `keys` already has the properties of included files.
    const includeNothing: IncludeReader = () => ({
      text: '<configuration/>',
      include: includeNothing,
    });
    const parsed = readHadoopXml(text, includeNothing);
    const finals = 'failure' in parsed ? [] : parsed.properties.filter(({ final }) => final);

    return writeHadoopXml(
      Object.entries(keys).map(([key, value]) => [
        key,
        this.redactValue(name, key, value),
        finals.some((property) => property.name === key),
      ]),
    );
  }

  /** Removes the unread values from a file in any format except XML. Removed comments leave empty lines. */
  redactText(
    name: string,
    text: string,
    redactValue: ValueRedactor = (key, value) => this.redactValue(name, key, value),
  ): string {
    const { definition: file, plugin = '' } = this.declared.get(name) ?? {};
    const isBuiltIn = BUILT_IN_PLUGINS.includes(plugin);
    if (file?.format === 'properties' && file.reads) return redactProperties(text, redactValue);
    if (isScript(name, text) && (isBuiltIn || !file)) return this.redactScript(text, isBuiltIn);
    // A flag may name a login file by any path.
    if (!file && isJaas(text)) return redactJaas(text, this.secrets);
    if (!file && text.includes('[libdefaults]')) return redactKerberos(text);
    if (!isBuiltIn || file?.format !== 'text') return this.secrets.inFile(name, text);
    if (name.includes('jaas')) return redactJaas(text, this.secrets);
    return name.endsWith('.conf') ? redactKerberos(text) : text.replace(/#.*/g, '');
  }

  formatOf(name: string): ConfigurationFile['format'] | undefined {
    return this.declared.get(name)?.definition.format;
  }

  /** Returns the declared key that `key` is probably a misspelling of. */
  intendedKey(name: string, key: string): string | undefined {
    if (this.isRead(key) || isSecretName(key)) return undefined;
    return nearestStrictly(key, Object.keys(this.declared.get(name)?.definition.keys ?? {}));
  }

  private redactScript(text: string, isDeclared: boolean): string {
    const [interpreter = ''] = /^#!.*/.exec(text) ?? [];
    // A script that a plugin declares only sets variables. For any other script, assume that its output is used.
    const redacted = this.scripts.redact(text.slice(interpreter.length), !isDeclared);
    this.noteReferences(redacted.match(/-confKey.*/g)?.join('\n') ?? '');
    return interpreter + this.secrets.inScript(redacted);
  }

  /**
   * Returns the value or, for most unread or secret values, a placeholder. `name` is the key's file, if any.
   *
   * The first rule that applies decides:
   * 1. A trivial value (`PLAIN`) is kept.
   * 2. A number is kept if its key is read, is `mentioned`, or has the prefix of a simulated system.
   * 3. If the key is neither read nor `mentioned`, the value becomes `UNUSED_VALUE`.
   * 4. A secret, or the value of a key that is only `mentioned`, gets a placeholder such as `hidden-1`.
   * 5. Any other value is kept, without the secrets and unread parts inside it.
   *
   * Rules 1 and 5 also record the keys that the value refers to, which the constructor's loop relies on.
   */
  redactValue(name: string | undefined, writtenKey: string, value: string): string {
    const file = this.declared.get(name ?? '')?.definition;
    const key = this.currentNameOf(writtenKey);
    const trimmed = value.trim();
    const hasSystemPrefix = this.prefixes.has(prefixOf(key));
    // A plugin that does not declare `reads` may read any key.
    const isRead = !file?.reads || this.isRead(key);

    if (PLAIN.test(trimmed) || /^(true|false)$/i.test(trimmed)) {
      const names = isRead && !isSecretName(key) ? this.referenced : this.mentioned;
      if (isRead || hasSystemPrefix) for (const name of referencesIn(value)) names.add(name);
      return value;
    }

    const isNumber = NUMBERS.test(trimmed) && !NUMERIC_SECRET.test(key);
    if (isNumber && (isRead || hasSystemPrefix || this.mentioned.has(key))) return value;
    if (!isRead && !this.mentioned.has(key)) return UNUSED_VALUE;
    if (!isRead || isSecretValue(key, trimmed)) return this.secrets.hide(trimmed);

    const kept = this.secrets.inText(this.withoutUnreadParts(key, value));
    this.noteReferences(kept);
    return kept;
  }

  private currentNameOf(key: string): string {
    const renamingFile = this.definitions.find(({ renamed = {} }) => Object.hasOwn(renamed, key));
    return currentKeyName(key, renamingFile?.renamed);
  }

  /** Removes the unread parts of a value that holds Java options, a list of variables, or a shell command. */
  private withoutUnreadParts(key: string, value: string): string {
    if (key.endsWith('opts')) return this.scripts.options(value);
    if (key.endsWith('env')) {
      return value.replace(/(\w+)=([^,]*)/g, (pair, name) =>
        this.scripts.isRead(name) ? pair : `${name}=${UNUSED_VALUE}`,
      );
    }
    return value.replace(
      SHELL_FENCING_METHOD,
      (_, method, command) => method + this.scripts.redact(command, true),
    );
  }

  private noteReferences(text: string): void {
    for (const name of referencesIn(text)) this.referenced.add(name);
    for (const [, key = ''] of text.matchAll(/-confKey\W+([\w.-]+)/g)) this.referenced.add(key);
  }

  private isRead(key: string): boolean {
    const isDeclared = this.definitions.some((file) => {
      const type = typeOfKey(file, key);
      // A key without effect (`inert`) still counts as read, because the loader validates it. Text is not validated.
      return type !== undefined && !(type.inert && type.kind === 'text');
    });
    return isDeclared || this.referenced.has(key) || this.isListed(key);
  }

  private isListed(name: string): boolean {
    return this.definitions.some((file) => file.reads?.(name));
  }

  /**
   * Whether a command's arguments can affect the simulation: it is a simulated command, a script under `conf:` that
   * uses its arguments, or a shell function that one of those files defines.
   */
  private readsArguments(command: string): boolean {
    const name = posix.basename(command);
    if (this.commands.has(name)) return true;
    return this.plans.some(({ path, text }) => {
      const isScriptUsingArguments = posix.basename(path) === name && ARGUMENT_USE.test(text);
      return (
        isScriptUsingArguments ||
        text.includes(`${name}()`) ||
        text.includes(`${name} ()`) ||
        text.includes(`function ${name}`)
      );
    });
  }
}

/** Rewrites the values of a properties file. Unchanged lines keep their layout, since `zkServer.sh` reads them with `grep`. */
function redactProperties(text: string, redactValue: ValueRedactor): string {
  const lines = text.split('\n');
  const redacted = lines.map(() => '');
  for (const { key, value, line } of readProperties(text)) {
    const kept = redactValue(key, value);
    const originalLine = lines[line - 1] ?? '';
    // Copy a line only if it is exactly one property. A final `\` continues it, and a lone `\r` may start another.
    const isOneProperty = !CONTINUATION_OR_LONE_CR.test(originalLine);
    const keptLine =
      kept === value && isOneProperty ? originalLine : propertyLine([key, kept]).slice(0, -1);
    const separator = redacted[line - 1] ? '\n' : '';
    redacted[line - 1] += separator + keptLine;
  }
  return redacted.join('\n');
}

function prefixOf(key: string): string {
  return key.split('.')[0]!;
}

/** Returns the names in `${key}` and `${env.NAME:-default}` references, including nested references. */
function referencesIn(text: string): string[] {
  return [...text.matchAll(/\$\{(env\.\w+|[^${}\s]+)/g)].map(([, name = '']) => name);
}

function distinctPlans(clusters: readonly RedactedCluster[]): ConfPlan[] {
  const plans = clusters
    .flatMap(({ model }) => model.hosts)
    .flatMap(({ conf }) => Object.values(conf));
  return uniqueBy([...new Set(plans)], (plan) => JSON.stringify(plan));
}

function hasUserPrograms({ model }: RedactedCluster): boolean {
  return (
    model.programs !== undefined || model.plugins.some((name) => !BUILT_IN_PLUGINS.includes(name))
  );
}
