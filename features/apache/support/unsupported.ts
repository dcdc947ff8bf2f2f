/** Finds the features of a scenario that real hosts do not support, before any JVM starts. */

import { basename } from 'node:path';
import { pastLimit } from '../../../core/base/errors/limits.ts';
import { compact, uniqueBy } from '../../../core/base/util/lists.ts';
import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { areBuiltIn } from '../../../core/plugin/loading/reserved.ts';
import { roleSelectorsIn, type Selector } from '../../../core/plugin/matchers/selector.ts';
import { findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { Values } from '../../../core/plugin/values/types.ts';
import { allSteps, type ScenarioModel, type Step } from '../../../core/scenario/model.ts';
import type { Check } from '../../../core/scenario/step-parts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { commandWords } from '../../../core/stdlib/formats/shell-commands.ts';
import { collectChecks } from '../../../core/timeline/assertions/check-needs.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import { isReadOnly } from '../../machine/namespaces/sandbox.ts';
import { loggedEventFields } from '../hosts/daemons.ts';
import { diskOf } from '../hosts/equipment.ts';
import type { RealPlugin } from '../plugins.ts';
import { PROCESS_EVENTS, reportedShare } from './unreported-programs.ts';

export interface UnsupportedFeature {
  /** Names the feature in messages, such as "the fault `disk`". */
  readonly what: string;
  readonly at: Span;
  /** Whether it only observes the cluster, unlike a fault or a command. */
  readonly isCheck?: boolean;
}

const HOST_EVENTS: readonly string[] = [
  EVENT_KIND.booted,
  EVENT_KIND.poweredOff,
  ...PROCESS_EVENTS,
  EVENT_KIND.state,
  ...Object.values(WORKLOAD_KIND),
];

/** Reports each unsupported feature once, at its first use. */
export function findUnsupportedFeatures(
  scenario: ScenarioModel,
  registry: Registry,
  realPlugins: readonly RealPlugin[],
): UnsupportedFeature[] {
  const checker = new SupportChecker(registry, realPlugins);
  const locatedAt = (place: Span) => (what: string) => ({ what, at: place });
  const features = [
    ...checker.ofCluster(scenario.cluster).map(locatedAt(scenario.at)),
    ...checker.ofSelectors(scenario).map(locatedAt(scenario.at)),
    ...scenario.workloads.flatMap((workload) =>
      checker.ofWorkload(workload.workload).map(locatedAt(workload.at)),
    ),
    ...allSteps([...scenario.setup, ...scenario.timeline]).flatMap((step) =>
      checker.ofStep(step, scenario.cluster.disk.isolated).map(locatedAt(step.at)),
    ),
    ...collectChecks(scenario)
      .flatMap(flattenChecks)
      .flatMap((check) =>
        checker.ofCheck(check).map((what) => ({ what, at: check.at, isCheck: true })),
      ),
  ];

  const expectedFailure = scenario.fails?.by;
  if (expectedFailure !== undefined && registry.invariants.has(expectedFailure)) {
    features.push(locatedAt(scenario.at)(`the invariant \`${expectedFailure}\``));
  }
  return uniqueBy(features, ({ what }) => what);
}

/** Returns the command names in a scenario's steps, on a best-effort basis. */
export function commandNamesIn({ setup, timeline }: ScenarioModel): string[] {
  return allSteps([...setup, ...timeline]).flatMap(commandsOf);
}

/** Each `of…` method returns phrases that name what real hosts lack. An empty list means full support. */
export class SupportChecker {
  /** Event kind -> the fields that can be read from logs. A field counts only if every pattern for the kind has it. */
  private readonly events = new Map<string, readonly string[]>();

  constructor(
    private readonly registry: Registry,
    private readonly realPlugins: readonly RealPlugin[],
  ) {
    const roles = realPlugins.flatMap((real) => Object.values(real.roles ?? {}));
    for (const pattern of roles.flatMap((role) => role.events ?? [])) {
      const fields = loggedEventFields(pattern);
      const earlierFields = this.events.get(pattern.kind) ?? fields;
      const common = fields.filter((field) => earlierFields.includes(field));
      this.events.set(pattern.kind, common);
    }
  }

  ofCluster({ hosts }: ClusterPlan): string[] {
    const confPaths = hosts.flatMap(({ conf }) => Object.values(conf).map(({ path }) => path));

    return compact([
      ...this.unsupportedPlugins(hosts).map((name) => `the plugin \`${name}\``),
      ...confPaths.filter(isReadOnly).map((path) => `the file ${path}, whose folder is read-only`),
      hosts.some((host) => host.hasServiceAccounts) && '`service-accounts`',
      hosts.some((host) => host.absentPrograms) && '`absent-programs`',
      pastLimit('realHosts', hosts.length),
    ]);
  }

  /** A built-in plugin needs a real counterpart only if a host has one of its roles. */
  private unsupportedPlugins(hosts: ClusterPlan['hosts']): string[] {
    const { plugins, roles } = this.registry;
    const placed = hosts.flatMap((host) => host.roles).map((role) => roles.get(role)?.plugin);
    const supported = this.realPlugins.map(({ plugin }) => plugin);

    return plugins
      .map(({ name }) => name)
      .filter((name) => !areBuiltIn([name]) || placed.includes(name))
      .filter((name) => !supported.includes(name));
  }

  ofSelectors(scenario: ScenarioModel): string[] {
    return roleSelectorsIn(scenario)
      .filter(({ holds }) => holds !== undefined)
      .filter(({ role }) => this.realPlugins.some(({ roles }) => roles?.[role]?.hasUnknownHoldings))
      .map(({ role }) => `the selector \`${role} of …\``);
  }

  ofWorkload(name: string): string[] {
    const providesWorkload = ({ plugin, workloads }: RealPlugin) =>
      workloads.some((workload) => `${plugin}/${workload}` === name);
    return this.realPlugins.some(providesWorkload) ? [] : [`the workload \`${name}\``];
  }

  ofStep(step: Step, hasIsolatedDisks = false): string[] {
    if (step.skip !== undefined) return [];
    if (step.verb !== 'fault') {
      const refused = commandsOf(step).filter((name) => this.isRefused(name));
      return refused.map((name) => `the command \`${name}\``);
    }

    const disk = diskOf(step);
    const isOfIsolatedDisk = hasIsolatedDisks && disk !== undefined;
    const lacking = isOfIsolatedDisk
      ? lackingOnIsolatedDisk(step.options)
      : this.ofTreatment('faults', step.fault, step.options);
    if (lacking.length > 0) return lacking;
    // A disk is mounted when its host starts, before any name is bound.
    if (disk && (isReadOnly(disk) || findPlaceholders(disk).length > 0))
      return [`a disk at ${disk}`];
    return step.armed ? [`\`${step.armed.when}\` of a fault`] : [];
  }

  ofCheck({ expectation, options }: Extract<Check, { kind: 'check' }>): string[] {
    const lacking = this.ofTreatment('expectations', expectation, options);
    if (lacking.length > 0) return lacking;
    if (expectation === 'event') return this.ofEvent(String(options.event), options.fields ?? {});

    const measure = String(options.measure);
    if (this.registry.measures.has(measure)) return this.ofMeasure(measure);

    const { definition } = this.registry.expectations.get(expectation)!;
    const unknown = this.findUnobservable(definition.kinds?.(options as Values<never>) ?? []);
    if (unknown === undefined) return [];
    return [`the check \`${expectation}\` where it needs the event \`${unknown}\``];
  }

  /** Also covers the checks that a real run accepts with a note, although it can never see their event. */
  ofComparedCheck(check: Extract<Check, { kind: 'check' }>): string[] {
    if (reportedShare(check, this.registry, this.realPlugins) !== 'none')
      return this.ofCheck(check);
    return [`the event \`${check.options.event}\` of a program that is not a daemon`];
  }

  /** The measures of workloads are always supported. */
  ofMeasure(name: string): string[] {
    const measure = this.registry.measures.get(name);
    if (!measure) return [];

    const kinds = Object.keys(measure.definition.on).map((on) =>
      on.includes('/') ? on : `${measure.plugin}/${on}`,
    );
    return this.findUnobservable(kinds) === undefined ? [] : [`the measure \`${name}\``];
  }

  private findUnobservable(kinds: readonly string[]): string | undefined {
    return kinds.find(
      (kind) => !this.isObservableEvent(kind) && !this.isListedIn('optionalEvents', kind),
    );
  }

  /**
   * Tests a fault or check against its "treatment": a real plugin's declaration of how far it is supported. With no
   * treatment, or with `whyNot`, it is unsupported. `without` forbids options, and `onlyKind` and `only` limit values.
   */
  private ofTreatment(
    kind: 'faults' | 'expectations',
    name: string,
    options: Readonly<Record<string, unknown>>,
  ): string[] {
    const feature = `the ${kind === 'faults' ? 'fault' : 'check'} \`${name}\``;
    const treatment = this.realPlugins.map((real) => real[kind]?.[name]).findLast(Boolean);
    if (!treatment || 'whyNot' in treatment) return [feature];
    if (this.namesClient((options.process ?? options.count) as Selector | undefined))
      return [`${feature} on a command-line client`];

    const refused = treatment.without?.find((option) => options[option] !== undefined);
    if (refused) return [`\`${refused}\` of ${feature}`];

    for (const [option, { kind: supported, text }] of Object.entries(treatment.onlyKind ?? {})) {
      const value = options[option] as { readonly kind: string } | undefined;
      if (value && value.kind !== supported)
        return [`\`${option}\` of ${feature}, unless it is ${text}`];
    }

    return Object.entries(treatment.only ?? {}).flatMap(([option, values]) => {
      const value = options[option] as string | boolean | undefined;
      return value === undefined || values.includes(value)
        ? []
        : `\`${option}: ${value}\` of ${feature}`;
    });
  }

  /** Real hosts report only daemons and workloads, so a client would always seem to be gone. */
  private namesClient(process: Selector | undefined): boolean {
    if (process?.kind === 'list') return process.items.some((item) => this.namesClient(item));
    if (process?.kind === 'bound') return process.isTerminal === true;
    return process?.kind === 'role' && !this.registry.roles.has(process.role);
  }

  private ofEvent(kind: string, fields: object): string[] {
    if (!this.isObservableEvent(kind)) return [`the event \`${kind}\``];
    const loggedFields = this.events.get(kind);
    const unknown = Object.keys(fields).filter(
      (field) => loggedFields && !loggedFields.includes(field),
    );
    return unknown.map((field) => `\`${field}\` of the event \`${kind}\``);
  }

  private isObservableEvent(kind: string): boolean {
    return HOST_EVENTS.includes(kind) || this.events.has(kind);
  }

  /** Whether real hosts cannot run a command. `linux` commands come from this machine; others need a launcher. */
  isRefused(name: string): boolean {
    const plugin = this.registry.commands.get(name)?.plugin;
    if (this.isListedIn('refuses', name)) return true;
    return plugin !== undefined && plugin !== 'linux' && !this.isListedIn('launchers', name);
  }

  private isListedIn(list: 'optionalEvents' | 'refuses' | 'launchers', name: string): boolean {
    return this.realPlugins.some((real) => real[list]?.includes(name));
  }
}

/** The agent of a host keeps its files on the same disk. If that hung, the agent could not take the next fault. */
function lackingOnIsolatedDisk({ dir, is }: Readonly<Record<string, unknown>>): string[] {
  return compact([
    dir !== undefined && '`dir` of the fault `disk` on an isolated disk',
    is === 'hung' && '`is: hung` of the fault `disk`',
  ]);
}

/**
 * Ignores `type` steps, whose text may be input to a program. Launchers reject unsupported commands in them at run
 * time.
 */
function commandsOf(step: Step): string[] {
  if (step.verb !== 'transcript' && step.verb !== 'run') return [];

  const lines = step.verb === 'transcript' ? step.commands : [step];
  return lines.flatMap(({ text }) => commandWords(text).map((word) => basename(word)));
}

export function flattenChecks(check: Check): Extract<Check, { kind: 'check' }>[] {
  return check.kind === 'check' ? [check] : check.checks.flatMap(flattenChecks);
}
