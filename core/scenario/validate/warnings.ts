/** Collects warnings for a cluster, except those that it disables under `without`. */

import type { Advice } from '../../plugin/declarations/advice.ts';
import type { ClusterPlan } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { unknownNameHint } from '../../plugin/values/names.ts';
import { type ProblemSink, report, warning } from '../../plugin/values/problem.ts';
import type { MapNode, Problem, Span } from '../../plugin/values/source.ts';
import { WARNINGS_AND_NOTES } from '../../rules/catalogue.ts';
import type { Waiver } from '../../rules/waiver.ts';
import type { ConfReporter } from './conf-layers.ts';
import { locateConfErrors } from './invalid-conf-value.ts';
import { type ConfOrigins, WHOLE_FILE } from './origins.ts';
import { findPortConflicts } from './ports.ts';
import { entryOf, expandNamePattern, readExemptions } from './shape.ts';

export class Warnings implements ConfReporter {
  /** The warnings that the cluster disables. */
  readonly without: Set<string>;
  /** The same, with their reasons. */
  readonly waivers: readonly Waiver[];
  /** The collected warnings, keyed by location and text so that a file shared by several hosts warns only once. */
  readonly #found = new Map<string, Problem>();

  constructor(
    private readonly root: MapNode,
    private readonly registry: Registry,
    private readonly reporter: ProblemSink,
  ) {
    const entries = this.#readWithout();
    this.without = new Set(entries.map(({ code }) => code));
    this.waivers = entries;
  }

  get found(): readonly Problem[] {
    return [...this.#found.values()].filter(({ code }) => !this.without.has(code));
  }

  get waived(): readonly Problem[] {
    return [...this.#found.values()].filter(({ code }) => this.without.has(code));
  }

  problem(problem: Problem): void {
    this.reporter.problem(problem);
  }

  warning(problem: Problem): void {
    const { file, line, column } = problem.at;
    this.#found.set([problem.code, file, line, column, problem.message].join(' '), problem);
  }

  disable(code: string): void {
    this.without.add(code);
  }

  advise(cluster: ClusterPlan, origins: ConfOrigins): void {
    for (const host of cluster.hosts) {
      const shared = locateConfErrors([host], ([plan]) => findPortConflicts(plan!, this.registry));
      for (const { port, who, at } of shared) {
        this.warning(warning('cluster/port-twice', { port, who }, this.placeOf(at, origins)));
      }
    }

    for (const [code, { definition }] of this.registry.advice) {
      const { hosts } = cluster;
      const findings = locateConfErrors(hosts, (hosts) => [
        ...definition.check({ ...cluster, hosts }),
      ]);

      for (const { reason, facts, mode = '', fix, at } of findings) {
        const hint = fix ?? this.registry.failureModes.get(mode)?.definition.fix;
        this.warning({
          code,
          message: reason,
          at: this.placeOf(at, origins),
          hint,
          ...(facts && { facts }),
        });
      }
    }
  }

  /** Returns the most precise known location: the key, the line, the file, or the cluster. */
  placeOf(at: Advice['at'], origins: ConfOrigins): Span {
    const anywhere = entryOf(this.root, 'hosts')?.keyAt ?? this.root.at;
    const file = at && origins.get(at.host)?.get(at.file);
    const key = at?.key === undefined ? undefined : file?.get(at.key);
    if (key?.kind === 'written') return key.at;
    // The key '' holds the origin of the file as a whole.
    const whole = file?.get(WHOLE_FILE);
    if (whole?.kind !== 'written') return anywhere;
    return at?.line === undefined ? whole.at : (whole.placeAt?.(at.line) ?? whole.at);
  }

  #readWithout(): Waiver[] {
    const names = [...Object.keys(WARNINGS_AND_NOTES), ...this.registry.advice.keys()];
    return readExemptions(this.root, 'warning', 'conf/deprecated', this).flatMap(
      ({ name, because }) => {
        const matching = expandNamePattern(name.text, names);
        if (matching.length > 0) return matching.map((code) => ({ code, because, at: name.at }));
        const hint = unknownNameHint(name.text, names, 'warnings');
        report(this, 'cluster/unknown-warning', { name: name.text }, name.at, hint);
        return [];
      },
    );
  }
}
