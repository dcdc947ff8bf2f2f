/** Reports conflicts between a cluster's `roles:` and its configuration, at the line that causes each conflict. */

import { groupBy } from '../../base/util/lists.ts';
import type { HostPlan } from '../../plugin/declarations/define.ts';
import type { KeyConflict, MissingRole } from '../../plugin/declarations/wiring.ts';
import { formatList, report, warning } from '../../plugin/values/problem.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { ConfReporter } from './conf-layers.ts';
import type { HostSource } from './hosts.ts';
import type { WiredHostFiles, WiredSetting, WrittenSetting } from './wired-files.ts';

/** A user's setting that starts a daemon which `roles:` does not list, or prevents a listed daemon from starting. */
export interface Misplacement {
  readonly cause: WrittenSetting;
  readonly role: string;
  readonly host: string;
  readonly isExtra: boolean;
}

export class WiringProblems {
  hasErrors = false;
  readonly #reported = new Set<Span>();

  constructor(
    private readonly hosts: readonly HostSource[],
    private readonly reporter: ConfReporter,
    /** The location of a problem that has no more precise one. */
    private readonly fallbackAt: Span,
  ) {}

  missing({ role, neededBy, host, why, isOptional }: MissingRole): void {
    const claims = this.hosts.flatMap(({ name, claims }) => (!host || name === host ? claims : []));
    const at = claims.find((claim) => claim.role === neededBy)?.node.at ?? this.fallbackAt;
    if (isOptional) this.reporter.warning(warning('cluster/role-advised', { role, why }, at));
    else if (host) report(this.reporter, 'cluster/role-needed-here', { role, host, why }, at);
    else report(this.reporter, 'cluster/role-needed', { role, why }, at);
    this.hasErrors ||= !isOptional;
  }

  conflict({ key, role }: KeyConflict, files: readonly WiredHostFiles[]): void {
    const writtenSetting = files
      .flatMap(({ written }) => written)
      .find((setting) => setting.key === key);
    const hostsWithRole = this.hosts.filter(({ claims }) =>
      claims.some((claim) => claim.role === role),
    );
    const facts = { key, role, hosts: formatList(hostsWithRole.map(({ name }) => name)) };
    report(
      this.reporter,
      'cluster/key-against-roles',
      facts,
      writtenSetting?.at ?? this.fallbackAt,
    );
    this.hasErrors = true;
  }

  /** Reports each setting once, with the first daemon that it misplaces. */
  misplaced(misplacements: readonly Misplacement[]): void {
    for (const group of groupBy(misplacements, ({ cause }) => JSON.stringify(cause.at))) {
      const { cause, role, isExtra } =
        group.find((misplacement) => !misplacement.isExtra) ?? group[0]!;
      if (this.#reported.has(cause.at)) continue;
      this.#reported.add(cause.at);
      const alike = group.filter(
        (misplacement) => misplacement.role === role && misplacement.isExtra === isExtra,
      );
      const hosts = formatList(alike.map(({ host }) => host));
      const code = isExtra ? 'cluster/key-adds-daemon' : 'cluster/key-drops-daemon';
      report(this.reporter, code, { name: cause.key || cause.file, role, hosts }, cause.at);
      this.hasErrors = true;
    }
  }

  /** Reports a role that a host lists twice, since its configuration files can describe only one such daemon. */
  repeated(role: string, { name: host, index }: HostPlan): void {
    const [, secondClaim] = this.hosts[index - 1]!.claims.filter((claim) => claim.role === role);
    if (secondClaim)
      report(this.reporter, 'cluster/role-twice', { role, host }, secondClaim.node.at);
  }

  /** Warns if properties are added to a user's complete file, since the simulation then differs from that file. */
  completed(files: WiredHostFiles, added: readonly WiredSetting[]): void {
    for (const settings of groupBy(added, ({ file }) => file)) {
      const name = settings[0]!.file;
      const at = files.wholeFileAt(name);
      const keys = formatList(settings.map(({ key }) => key));
      if (at) this.reporter.warning(warning('cluster/file-as-keys', { name, keys }, at));
    }
  }
}
