/**
 * Decides which daemons run on which host: from the source, else from the files, else by a plugin's guess.
 *
 * The evidence that a host has a role:
 * - `shown`: the source starts the daemon there, as a container's command does. This always counts.
 * - `implied`: the configuration assigns it, including keys that plugins assume. This is ignored on a host whose
 *   daemons are fully known (`isExact`). `read` is the same evidence from the user's files alone.
 * - `likely`: the host's name suggests it. This counts only if the configuration implies no host.
 *
 * Each plugin's `place` hook may then correct the result.
 */

import {
  type Assumption,
  outside,
  weighedAsGuess,
} from '../../core/plugin/declarations/assumption.ts';
import type {
  DraftCluster,
  DraftHost,
  ImportSource,
  Placement,
  PluginDefinition,
} from '../../core/plugin/declarations/define.ts';
import { statementOf } from '../../core/plugin/declarations/statement.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { masterRoleQuorums } from '../../core/scenario/single-points.ts';
import type { DraftHostFiles } from './draft.ts';
import type { DiscoveredHost, HostRegistry } from './hosts.ts';
import { isInTexts } from './named-hosts.ts';
import { servicesOf } from './stand-ins.ts';
import { assume } from './wordings.ts';

export class RolePlacer {
  readonly assumptions: Assumption[] = [];
  /** The roles of each host. A role maps to true if its placement there is a guess. */
  readonly #roles = new Map<DiscoveredHost, Map<string, boolean>>();

  /**
   * `written` are the user's files, and `completed` are the same files plus the keys that plugins assume.
   * @param standIns the names of hosts that are a part of a machine in `written`, and so no guess
   * @param onlyStarted true if the source's containers say which daemons run
   */
  constructor(
    private readonly plugins: readonly PluginDefinition[],
    private readonly registry: HostRegistry,
    private readonly source: ImportSource,
    written: DraftHostFiles,
    private readonly completed: DraftHostFiles,
    standIns: readonly string[],
    private readonly onlyStarted = false,
  ) {
    for (const host of registry.all) this.#roles.set(host, new Map());
    const hinted = plugins.flatMap(({ importing }) => Object.entries(importing?.daemons ?? {}));
    for (const [role] of hinted) this.#placeByEvidence(role, written, standIns);
    for (const [role, { place }] of hinted) if (place) this.#correct(role, place(this.cluster));

    if (source.listsHosts)
      this.#describeUnusualHosts([...written.named.map(({ name }) => name), ...standIns]);
  }

  /** The hosts that have a daemon. */
  get hosts(): DiscoveredHost[] {
    return this.registry.all.filter((host) => this.rolesOf(host).size > 0);
  }

  /** Returns the host's roles. A role maps to true if its placement there is a guess. */
  rolesOf(host: DiscoveredHost): ReadonlyMap<string, boolean> {
    return this.#roles.get(host) ?? new Map();
  }

  /** The plugins' view of the cluster: the hosts that have daemons or could be given some. */
  get cluster(): DraftCluster {
    const usable = this.registry.all.filter(
      (host) =>
        this.rolesOf(host).size > 0 ||
        !this.source.listsHosts ||
        (host.machine && !host.machine.isExact),
    );
    const hosts = usable.map((host): DraftHost => {
      const { roles = [], likely = [], kind } = host.machine ?? {};
      return {
        ...this.completed.of(host),
        roles: [...this.rolesOf(host).keys()],
        shown: [...roles, ...likely],
        kind,
        rack: host.rack,
      };
    });
    return { hosts, source: this.source };
  }

  #placeByEvidence(role: string, written: DraftHostFiles, standIns: readonly string[]): void {
    const read = new Set(this.#implied(role, written));
    const implied = this.#implied(role, this.completed);
    const shown = new Set(this.registry.all.filter(({ machine }) => machine?.roles.includes(role)));
    const likely = this.registry.all.filter(({ machine }) => machine?.likely?.includes(role));

    const impliedAndPossible = implied.filter(({ machine }) => machine && !machine.isExact);
    const listed = [...shown, ...(implied.length > 0 ? impliedAndPossible : likely)];
    // Prefer hosts that the source lists. Use hosts that only the configuration files mention as a fallback.
    const elsewhere = this.#mayRunElsewhere(role) ? implied.filter(({ machine }) => !machine) : [];
    const chosen = listed.length > 0 ? listed : elsewhere;

    for (const host of chosen) {
      const isGuessed = !read.has(host) && !shown.has(host) && !standIns.includes(host.name);
      this.#roles.get(host)!.set(role, isGuessed);
    }
  }

  /** A deployment of containers that lacks a daemon is assumed to use an external one only if a service needs it. */
  #mayRunElsewhere(role: string): boolean {
    const owner = this.plugins.find(({ roles = {} }) => role in roles)!;
    const isNeeded =
      masterRoleQuorums(this.plugins).has(role) || owner.service?.workers?.includes(role);
    return !this.onlyStarted || isNeeded || !owner.service;
  }

  /** The hosts to which the files assign a role. A rule that would match every host is ignored. */
  #implied(role: string, files: DraftHostFiles): DiscoveredHost[] {
    const { runsOn } = this.plugins.flatMap(({ roles = {} }) => roles[role] ?? [])[0]!;
    const decided = runsOn?.(files.anywhere)
      ? []
      : this.registry.all.filter((host) => runsOn?.(files.of(host)));
    const isUndecided = decided.length === 0 || runsOn?.(files.anywhere) === undefined;
    const named = files.named
      .filter((host) => isUndecided && host.role === role)
      .flatMap(({ name }) => this.registry.find(name) ?? []);
    return [...new Set([...decided, ...named])];
  }

  /**
   * Applies the result of a `place` hook: removes the role from the hosts that it omits, and adds the role to those
   * that it lists, unless they are `isExact`. An addition with a `why` is recorded as an assumption.
   */
  #correct(role: string, placed: Placement | undefined): void {
    if (!placed) return;

    const names = new Set(placed.hosts.map(({ name }) => name));
    let hasAddedRole = false;
    for (const [host, roles] of this.#roles) {
      if (!names.has(host.name)) roles.delete(role);
      else if (!roles.has(role) && !host.machine?.isExact) {
        roles.set(role, placed.why !== undefined || !host.machine?.roles.includes(role));
        hasAddedRole = true;
      }
    }
    if (!hasAddedRole || placed.why === undefined) return;

    const owners = this.plugins.filter(({ roles = {} }) => role in roles);
    const supply = owners[0]?.importing?.daemons?.[role]?.namedIn;
    const touches = servicesOf(owners, this.plugins);
    this.assumptions.push({
      ...weighedAsGuess(statementOf({ ...placed, why: placed.why })),
      summary: 'daemon placement',
      places: role,
      ...(supply && { supply }),
      touches,
    });
  }

  /** Notes where the source's list of hosts and its configuration files disagree. */
  #describeUnusualHosts(writtenNames: readonly string[]): void {
    const withoutDaemons = this.registry.all.filter((host) => this.rolesOf(host).size === 0);

    const idle = withoutDaemons.filter(({ machine }) => machine);
    if (idle.length > 0)
      this.assumptions.push(outside(assume('idle-hosts', { hosts: namesOf(idle) })));

    const elsewhere = this.hosts.filter(({ machine }) => !machine);
    if (elsewhere.length > 0) {
      const facts = this.#factsAboutUnlisted(elsewhere, writtenNames);
      this.assumptions.push(weighedAsGuess(assume('hosts-elsewhere', facts)));
    }

    const absent = withoutDaemons.filter(({ machine }) => !machine);
    if (absent.length > 0) {
      const facts = this.#factsAboutUnlisted(absent, writtenNames);
      this.assumptions.push({
        ...assume('absent-hosts', facts),
        affects: { verdicts: 'failures', hosts: facts.hosts },
        supply: 'a copy of `/etc/hosts`, if these are other names of its hosts',
      });
    }
  }

  #factsAboutUnlisted(
    unlisted: readonly DiscoveredHost[],
    writtenNames: readonly string[],
  ): { hosts: string[]; detail: string } {
    const written = new Set(writtenNames.map((name) => this.registry.find(name)));
    const invented = unlisted.filter((host) => !written.has(host) && !isInTexts(host, this.source));
    const detail = invented.length > 0 ? ` Quorate made up ${formatList(namesOf(invented))}.` : '';

    // Keep invented hosts in `hosts`. They are hashed into the assumption's id, which users list under `settled`.
    return { hosts: namesOf(unlisted), detail };
  }
}

function namesOf(hosts: readonly DiscoveredHost[]): string[] {
  return hosts.map(({ name }) => name);
}
