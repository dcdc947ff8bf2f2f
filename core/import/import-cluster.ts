/**
 * The steps of an import: read the source, let the plugins complete its files, find the hosts, place
 * the daemons, and write a cluster file that the loader accepts.
 */

import { isIPv4 } from 'node:net';
import { resolve } from 'node:path';
import { QuorateError } from '../errors/quorate-error.ts';
import type { ClusterPlan, HostPlan, ImportSource, PluginDefinition } from '../plugin/define.ts';
import { loadScenarios } from '../scenario/load-scenarios.ts';
import { type ClusterEntries, clusterFile, type HostEntry } from './cluster-file.ts';
import { type Host, Hosts, LOCALHOST, shortName } from './hosts.ts';
import { CLUSTER, type ImportedCluster, type ImportProblems } from './imported.ts';
import { Input } from './input.ts';
import { Layers } from './layers.ts';
import { patchOf } from './patch.ts';
import { type Files, Placement } from './placement.ts';
import { type Choice, choosePlugins } from './plugins.ts';
import { readSource } from './read-source.ts';
import { type Reading, textsOf } from './reading.ts';
import { Systems } from './systems.ts';

/** The host of clients, which no file names. */
const CLIENT = 'client';
/** The only host of files that say `localhost`. */
const ONLY = 'm1';

/** Ends an import from any depth. */
class Refusal {
  constructor(readonly found: ImportProblems) {}
}

/**
 * Reads a folder or a file in one of the formats of docs/import.md. Writes nothing.
 * @param options.into the folder for the cluster file; default: the current one
 * @throws QuorateError if the input is invalid and there is no line to show
 */
export async function importCluster(
  path: string,
  options: { readonly into?: string } = {},
): Promise<ImportedCluster | ImportProblems> {
  const input = new Input(path);
  const systems = await Systems.load();
  const reading = readSource(input, systems);
  if (!reading) return { problems: input.problems, sources: input.sources.texts };
  try {
    return await new Import(input, systems, reading, resolve(options.into ?? '.')).run();
  } catch (error) {
    if (error instanceof Refusal) return error.found;
    throw error;
  }
}

class Import {
  readonly #hosts: Hosts;
  readonly #layers: Layers;
  readonly #choice: Choice;
  #source: ImportSource;

  constructor(
    private readonly input: Input,
    private readonly systems: Systems,
    private readonly reading: Reading,
    private readonly into: string,
  ) {
    const { machines = [], software = [], isManaged = false, groups = new Map() } = reading;
    const texts = textsOf(input, reading);
    this.#source = {
      texts,
      software,
      isManaged,
      groups,
      listsHosts: machines.length > 0,
      listed: machines.map(({ name, aliases = [], address, roles, likely = [] }) => ({
        names: [name, ...aliases, ...(address ? [address] : [])],
        shown: [...roles, ...likely],
      })),
      named: [],
    };
    this.#choice = choosePlugins(input.path, systems, reading, this.#source);
    this.#hosts = new Hosts(texts.get('hosts'));
    for (const machine of machines) this.#hosts.addMachine(machine);
    const copies = reading.copies.filter(({ name }) => this.#choice.files.has(name));
    const named = copies
      .flatMap((copy) => systems.namedBy(systems.sketch([copy])))
      .map(({ name }) => name);
    for (const name of reading.folders ?? []) this.#hosts.add(fullest(name, named));
    this.#layers = new Layers(input, systems, into, copies, this.#hosts);
  }

  async run(): Promise<ImportedCluster> {
    const { loaded, listed } = this.#choice;
    const written = await this.#files();
    let files = written;
    for (const plugin of loaded) {
      const missing = plugin.missingConf?.(files.anywhere, this.#source.texts, this.#source) ?? [];
      this.#layers.assumed.push(...missing);
      if (missing.some(({ conf }) => Object.keys(conf).length > 0)) files = await this.#files();
    }
    const local = this.#addHosts(files);
    const placement = new Placement(loaded, this.#hosts, this.#source, written, files);
    const hosts = this.#hosts.all.filter((host) => placement.rolesOf(host).size > 0);
    if (hosts.length === 0) {
      throw new QuorateError('command-line/no-hosts-in-conf', { folder: this.input.path });
    }
    giveAddresses(hosts);
    for (const { importing } of loaded)
      this.#layers.assumed.push(...(importing?.complete?.(placement.cluster) ?? []));
    const client = local && hosts.length === 1 ? hosts[0]!.name : this.#freeName();
    const remarks = [
      ...(this.reading.assumptions ?? []),
      ...this.#choice.assumptions,
      ...placement.assumptions,
    ];
    const { text, plan } = await this.#write(hosts, client, placement, files, remarks);
    const isTold = (name: string) =>
      [...this.#source.texts.values()].some((one) => one.includes(name));
    const isNamed = new Set(written.named.map(({ name }) => this.#hosts.find(name)));
    return {
      source: this.reading.source,
      into: this.into,
      files: new Map([[CLUSTER, text], ...this.#derived()]),
      plan,
      plugins: listed,
      hosts: plan.hosts.map(({ name, roles }) => {
        const host = hosts.find((one) => one.name === name);
        const isGuessed =
          !host ||
          (host.machine
            ? host.machine.isGuessed === true
            : !isNamed.has(host) &&
              !this.reading.folders?.includes(name) &&
              !isTold(host.address ?? name) &&
              !isTold(name));
        const daemons = roles.map((role) => ({
          role,
          isGuessed: (host && placement.rolesOf(host).get(role)) ?? true,
        }));
        return { name, ...(host?.rack && { rack: host.rack }), isGuessed, daemons };
      }),
      client,
      assumptions: [...new Set([...remarks, ...this.#layers.assumed.map(({ why }) => why)])].filter(
        (one) => one !== '',
      ),
      patch: (edits) => patchOf(this.input, this.systems, this.reading, edits),
    };
  }

  /** Loads the files so far, for the hosts that have their own and for any other. */
  async #files(): Promise<Files> {
    const other = this.#freeName();
    const hosts = [other, ...this.#layers.hostsWithOwn].map((name) => ({
      name,
      words: {},
      conf: this.#layers.ofHost(name),
    }));
    const { plan } = await this.#load({ hosts });
    const given = this.#layers.files;
    const [anywhere, ...own] = plan.hosts.map((host) => {
      // Without the files that plugins make up from roles.
      return {
        ...host,
        conf: Object.fromEntries(Object.entries(host.conf).filter(([name]) => given.has(name))),
      };
    }) as [HostPlan, ...HostPlan[]];
    const named = [anywhere, ...own].flatMap((host) =>
      this.systems.namedBy(host, this.#choice.loaded),
    );
    this.#source = { ...this.#source, named };
    const of = ({ name, address = '', aliases }: Host): HostPlan => {
      return {
        ...(own.find((one) => one.name === name) ?? anywhere),
        name,
        address,
        aliases: [...aliases],
      };
    };
    return { anywhere: { ...anywhere, name: '-', address: '' }, named, of };
  }

  /** Returns whether the files say `localhost`. */
  #addHosts({ named, anywhere }: Files): boolean {
    const hosts = this.#hosts;
    const names = [...new Set(named.map(({ name }) => name))];
    const racked = this.#choice.loaded.flatMap(
      ({ importing }) => importing?.racks?.(anywhere, this.#source) ?? [],
    );
    const mains = new Set(named.filter(({ beside }) => !beside).map(({ name }) => name));
    for (const { name, beside } of named) {
      // One daemon binds both addresses. Two names that other keys have too are rather a mistake.
      if (
        !beside ||
        hosts.find(name) ||
        shortName(name) === shortName(beside) ||
        (mains.has(name) && isIPv4(name) === isIPv4(beside))
      )
        continue;
      const [first, second] = isIPv4(beside) ? [name, beside] : [beside, name];
      hosts.call(
        hosts.find(second) ?? hosts.add(fullest(first, names)),
        hosts.find(second) ? first : second,
      );
      this.#layers.assumed.push({
        why: `One daemon has addresses on \`${first}\` and \`${second}\`, so these are taken to be one host.`,
        conf: {},
      });
    }
    for (const name of names.filter((one) => one !== LOCALHOST)) {
      const byAddress = racked.find(({ address }) => address === name)?.name;
      hosts.call(hosts.add(fullest(byAddress ?? name, names)), name);
    }
    for (const { name, rack, address } of racked) {
      const host = hosts.find(name);
      if (host) host.rack = rack;
      if (host && address) hosts.call(host, address);
    }
    if (new Set(hosts.all.flatMap(({ rack }) => rack ?? [])).size < 2)
      for (const host of hosts.all) host.rack = undefined;
    const isLocal = names.includes(LOCALHOST) || hosts.all.length === 0;
    const shown = hosts.all.find(({ machine }) => machine?.roles.length || machine?.likely?.length);
    if (isLocal) hosts.call(shown ?? hosts.all[0] ?? hosts.add(ONLY), LOCALHOST);
    return isLocal;
  }

  /** Lets the files decide where they can, so that they stay in charge when the user edits them. */
  async #write(
    hosts: readonly Host[],
    client: string,
    placement: Placement,
    files: Files,
    remarks: readonly string[],
  ) {
    const wanted = (host: Host | undefined) => (host ? [...placement.rolesOf(host).keys()] : []);
    const described = (words: (host: Host | undefined) => HostEntry['words']) => {
      const entries = hosts.map((host): HostEntry => {
        const guessed = [...placement.rolesOf(host)]
          .filter(([, isGuessed]) => isGuessed)
          .map(([role]) => role);
        return {
          name: host.name,
          words: {
            ip: host.address,
            aliases: host.aliases.size > 0 ? [...host.aliases] : undefined,
            ...words(host),
          },
          conf: this.#layers.ofHost(host.name),
          remark: guessed.length > 0 ? `guessed: ${guessed.join(', ')}` : undefined,
        };
      });
      const idle = hosts.some(({ name }) => name === client)
        ? []
        : [{ name: client, words: words(undefined), conf: [], remark: 'has no daemons' }];
      const bare = this.#layers.assumed
        .filter(({ conf }) => Object.keys(conf).length === 0)
        .map(({ why }) => why);
      return {
        hosts: [...entries, ...idle],
        remarks: [...remarks, ...bare],
        without: this.#layers.assumed.flatMap(({ without = [], why }) =>
          without.map((warning) => ({ warning, because: why.replace(/\. .*/, '.') })),
        ),
      };
    };
    if (!this.#source.listsHosts) {
      const runsOn = (role: string, host: Host) =>
        this.systems.registry.roles.get(role)!.definition.runsOn?.(files.of(host));
      const claims = new Map(
        hosts.map((host) => [host, wanted(host).filter((role) => !runsOn(role, host))]),
      );
      // In a cluster without any claim, plugins give their roles to all hosts.
      const first = hosts.find((host) => wanted(host).length > 0)!;
      const lacksFiles = this.#choice.loaded.some(
        ({ conf, name }) => conf && !this.#choice.listed.some((one) => one.name === name),
      );
      if (lacksFiles && [...claims.values()].flat().length === 0)
        claims.set(first, wanted(first).slice(0, 1));
      const tried = await this.#tryLoad(
        described((host) => ({
          roles: host && claims.get(host)!.length > 0 ? claims.get(host) : undefined,
        })),
      );
      const isRight = ({ name, roles }: HostPlan) =>
        roles.toSorted().join() ===
        wanted(hosts.find((host) => host.name === name))
          .sort()
          .join();
      if ('plan' in tried && tried.plan.hosts.every(isRight)) return tried;
    }
    return this.#load(described((host) => ({ daemons: wanted(host) })));
  }

  async #load(
    entries: Omit<ClusterEntries, 'plugins' | 'conf'>,
  ): Promise<{ text: string; plan: ClusterPlan }> {
    const tried = await this.#tryLoad(entries);
    if ('plan' in tried) return tried;
    throw new Refusal(tried);
  }

  async #tryLoad(
    entries: Omit<ClusterEntries, 'plugins' | 'conf'>,
  ): Promise<{ text: string; plan: ClusterPlan } | ImportProblems> {
    const plugins = this.#choice.listed.map(({ name }: PluginDefinition) => name);
    const text = clusterFile({ ...entries, plugins, conf: this.#layers.ofCluster() });
    const texts = new Map([[CLUSTER, text], ...this.#derived()]);
    const {
      clusters: [plan],
      problems,
      sources,
    } = await loadScenarios([CLUSTER], { cwd: this.into, texts });
    if (plan && problems.length === 0) return { text, plan };
    const located = new Map(
      problems.map((one) => this.#layers.located(one)).map((one) => [JSON.stringify(one), one]),
    );
    return {
      problems: [...located.values()],
      sources: new Map([...sources, ...this.input.sources.texts]),
    };
  }

  #derived(): [string, string][] {
    return [...this.#layers.derived].map(([path, { text }]) => [path, text]);
  }

  #freeName(): string {
    let name = CLIENT;
    while (this.#hosts.find(name)) name = `test-${name}`;
    return name;
  }
}

/** `m1.example.com` for `m1`, if the files have both. */
function fullest(name: string, names: readonly string[]): string {
  const longer =
    shortName(name) === name.toLowerCase()
      ? names.filter((one) => shortName(one) === shortName(name))
      : [];
  return longer.reduce((best, one) => (one.length > best.length ? one : best), name);
}

/** Tables of racks have addresses, which must then not depend on the order of hosts. */
function giveAddresses(hosts: readonly Host[]): void {
  const taken = new Set(hosts.map(({ address }) => address));
  let next = 0;
  for (const host of hosts.filter(
    ({ rack, address }) => rack !== undefined && address === undefined,
  )) {
    do host.address = `10.200.${Math.floor(next / 250)}.${(next++ % 250) + 1}`;
    while (taken.has(host.address));
  }
}
