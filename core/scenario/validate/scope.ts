/**
 * Tracks the names that are bound at a point of a scenario, and collects problems.
 *
 * Steps are read in file order, and each adds its names to the scope. A branch, a loop iteration and a used file get an
 * inner scope with a copy of the names, which only `join` brings back. Problems, notes, terminals and the step budget
 * are shared by all scopes. `BoundNames` (core/timeline/view/names.ts) holds the values during a run, and must follow
 * the same rules.
 */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { type Message, msg, type Text } from '../../base/errors/message.ts';
import type { ErrorCode } from '../../base/errors/table.ts';
import type { Observation } from '../../base/observation.ts';
import type { WorkloadDefinition } from '../../plugin/declarations/workload.ts';
import {
  clientIndex,
  type Entries,
  type Registry,
  roleIndex,
} from '../../plugin/loading/registry.ts';
import { SELECTOR_KEYWORDS, type Selector } from '../../plugin/matchers/selector.ts';
import { unknownNameHint } from '../../plugin/values/names.ts';
import { problem, reportWrongShape } from '../../plugin/values/problem.ts';
import type { MapNode, Problem, ScalarNode, SourceNode, Span } from '../../plugin/values/source.ts';
import type { BoundKind, ReadContext } from '../../plugin/values/types.ts';
import { notesOn } from '../../rules/judge.ts';
import type { Waiver } from '../../rules/waiver.ts';
import { MAIN_TERMINAL } from '../../simulator/host/control/control.ts';
import type { ClusterModel } from '../cluster-model.ts';
import type { StepBase, Titled } from '../step-parts.ts';
import { type StepTitle, stepTitle } from '../step-title.ts';
import { placesIn } from './covered-places.ts';
import {
  emptyScopeContext,
  type OpenTerminal,
  type ScopeContext,
  type StepsFile,
} from './scope-context.ts';
import { asList, checkName, entryOf, formatOneLine, reportNameTaken } from './shape.ts';

const ONLY_IN_PROGRAMS = msg`[data-only-in-programs] a member's data directory is known only under \`programs\`. Declare one there that acts on it, and run that`;

export class Scope implements ReadContext {
  readonly hosts: readonly string[];
  readonly roles: ReadContext['roles'];
  private readonly context: ScopeContext;
  readonly #names: Map<string, BoundKind>;
  /** Captured name -> its wildcard, such as `int`. A name can be captured again only with the same wildcard. */
  #captured = new Map<string, string>();
  /** The names that the current step captures. They are bound only after that step. */
  readonly #pendingCaptures = new Map<string, { readonly wildcard: string; readonly at: Span }>();
  /** The names that this scope has bound, as opposed to inherited. `join` passes them to the outer scope. */
  readonly #boundHere = new Map<string, Span>();
  readonly #usedTerminals = new Map<string, Span>();
  #allowsCaptures = true;
  #enclosing: Enclosing | undefined;
  #owners: readonly Span[] = [];
  /** Names that are bound elsewhere but not available here, with the reason. */
  #outOfScope = new Map<string, Text>();

  constructor(
    readonly cluster: ClusterModel,
    readonly registry: Registry,
    private readonly problems: Problem[],
    context: Partial<ScopeContext> = {},
    names: Iterable<readonly [string, BoundKind]> = [],
  ) {
    this.hosts = cluster.hosts.map((host) => host.name);
    this.roles = roleIndex(registry.roles);
    this.context = { ...emptyScopeContext(), ...context };
    this.#names = new Map(names);
  }

  get clients(): ReadonlyMap<string, string> {
    return clientIndex(this.registry.commands);
  }

  get terminals(): ReadonlySet<string> {
    return new Set(this.context.terminals.keys());
  }

  get bound(): ReadonlySet<string> {
    return new Set(this.#names.keys());
  }

  boundKind(name: string): BoundKind | undefined {
    return this.#names.get(name);
  }

  /** Calls `read` with the enclosing map recorded, so that a key which is nested too deeply gets a hint. */
  inside<T>(enclosing: Enclosing, read: () => T): T {
    const before = this.#enclosing;
    this.#enclosing = enclosing;
    const value = read();
    this.#enclosing = before;
    return value;
  }

  get enclosing(): Enclosing | undefined {
    return this.#enclosing;
  }

  outerKeyHint(key: string): Text | undefined {
    return this.context.outerKeyHint?.(key);
  }

  problem(problem: Problem): void {
    this.problems.push(problem);
  }

  report(...args: Parameters<typeof problem>): undefined {
    this.problems.push(problem(...args));
  }

  observe(observation: Observation, node: SourceNode): void {
    this.context.notes.push(...notesOn(observation, { title: formatOneLine(node), at: node.at }));
  }

  /** Calls `read`, and drops the notes with this code that it gives. */
  withoutNotes<T>(code: string, read: () => T): T {
    const { notes } = this.context;
    const before = notes.length;
    const value = read();
    notes.push(...notes.splice(before).filter((note) => note.code !== code));
    return value;
  }

  /** Calls `read` for the checks of a step, a rule or a combinator. A note about such a check may be shown at `owner`. */
  ownedBy<T>(owner: Span, read: () => T, { isStep = false } = {}): T {
    const before = this.#owners;
    this.#owners = [...(isStep ? [] : before), { ...owner, length: 1 }];
    const value = read();
    this.#owners = before;
    return value;
  }

  waiveForCheck(waivers: readonly Waiver[], check: MapNode): void {
    const covers = [...placesIn(check), ...this.#owners];
    this.context.waivers.push(...waivers.map((waiver) => ({ ...waiver, covers })));
  }

  /** @param steps the step and all that it contains, also those that it has included from other files */
  waiveForSteps(waivers: readonly Waiver[], steps: readonly StepBase[]): void {
    this.context.stepWaivers.push(...waivers.map((waiver) => ({ waiver, steps })));
  }

  absent(name: string): Text | undefined {
    return this.#outOfScope.get(name) ?? (name === 'data' ? ONLY_IN_PROGRAMS : undefined);
  }

  /** Records why the names that are local to `inner` are unavailable here. `absent` returns that as a hint. */
  hideNamesOf(inner: Scope, why: Text): void {
    for (const name of inner.#names.keys()) {
      if (!this.#names.has(name)) this.#outOfScope.set(name, why);
    }
  }

  /** Creates a scope for a branch of `parallel`. It inherits existing names; new names stay local. */
  branch(): Scope {
    return this.#inner(this.#names);
  }

  /** Creates a scope for a loop iteration. It inherits existing names and the loop values; new names stay local. */
  inLoop(values: ReadonlyMap<string, SourceNode>): Scope {
    return this.#inner(this.#names, { loops: new Map([...this.context.loops, ...values]) });
  }

  /** Creates a scope for a file included with `use`. It inherits only `names`. */
  inFile(file: string, names: readonly string[]): Scope {
    const inherited = [...this.#names].filter(([name]) => names.includes(name));
    return this.#inner(inherited, { chain: [...this.context.chain, file], loops: new Map() });
  }

  #inner(names: Iterable<[string, BoundKind]>, changes?: Partial<ScopeContext>): Scope {
    const context = { ...this.context, ...changes };
    const inner = new Scope(this.cluster, this.registry, this.problems, context, names);
    inner.#captured = new Map(this.#captured);
    inner.#outOfScope = new Map(this.#outOfScope);
    return inner;
  }

  get workloads(): Map<string, WorkloadDefinition> {
    return this.context.workloads;
  }

  recordSource(step: StepBase, map: MapNode): void {
    this.context.written.set(step, this.#mapWithHosts(map));
  }

  use(path: ScalarNode): StepsFile | undefined {
    return this.context.use(path, this.context.chain, this);
  }

  /**
   * Returns the value of a loop variable in this iteration. `usedIn` is the node that mentions it; it is remembered, so
   * that `format` shows the value there. A node that `with` has passed into a used file carries its value itself.
   */
  loopValue(name: string, usedIn?: SourceNode): SourceNode | undefined {
    const passed = usedIn?.kind === 'scalar' ? usedIn.loopValue : undefined;
    const value = passed ?? this.context.loops.get(name);
    // In `each: { master: [master] }`, the list item is not a reference to the loop variable.
    if (value && usedIn && asList(value).includes(usedIn)) return undefined;
    if (value && usedIn) this.context.loopUses.add(usedIn);
    return value;
  }

  /** Formats a value that has been read, with `host: m1` in place of the `host: h` of a loop. */
  readonly format = (node: SourceNode): string => formatOneLine(this.#withHosts(node));

  /** Builds a title with {@link format}, and keeps the one from the file if that differs. */
  titled(build: (format: (node: SourceNode) => string) => string): Titled {
    const [title, writtenTitle] = [build(this.format), build(formatOneLine)];
    return title === writtenTitle ? { title } : { title, writtenTitle };
  }

  /** Like {@link titled}, for a step. `build` returns what follows the verb. */
  titledStep(verb: string, build: Parameters<Scope['titled']>[0]): Titled & StepTitle {
    const { title: subject, writtenTitle: writtenSubject } = this.titled(build);
    const resolvedTitle = stepTitle(verb, subject);
    return writtenSubject === undefined
      ? resolvedTitle
      : { ...resolvedTitle, writtenTitle: stepTitle(verb, writtenSubject).title };
  }

  #withHosts(node: SourceNode): SourceNode {
    if (node.kind === 'map') return this.#mapWithHosts(node);
    if (node.kind === 'list')
      return { ...node, items: node.items.map((item) => this.#withHosts(item)) };
    const value = this.context.loopUses.has(node) && this.loopValue(node.text.trim(), node);
    return value ? this.#withHosts(value) : node;
  }

  #mapWithHosts(map: MapNode): MapNode {
    const entries = map.entries.map((entry) => ({ ...entry, value: this.#withHosts(entry.value) }));
    return { ...map, entries };
  }

  isFreeForLoop(name: string, at: Span): boolean {
    return this.#isFree(name, at, { isVariable: true });
  }

  get problemCount(): number {
    return this.problems.length;
  }

  /** Whether the step limit allows more steps. If false, the error has already been reported. */
  get hasStepBudget(): boolean {
    return this.context.budget.steps > 0;
  }

  countStep(at: Span): boolean {
    if (!this.hasStepBudget) return false;
    this.context.budget.steps--;
    if (this.hasStepBudget) return true;
    const what = msg`[timeline] the timeline`;
    const parameters = { what, count: msg`[too-many] too many`, things: 'steps' };
    this.report('language/too-many', { ...parameters, limit: SIZE_LIMITS.steps.most }, at);
    return false;
  }

  /** Adopts the names that the branches of `parallel` have bound. Two branches must not bind the same name. */
  join(branches: readonly Scope[]): void {
    const bound = new Set<string>();
    for (const branch of branches) {
      for (const [name, at] of branch.#boundHere) {
        if (bound.has(name)) {
          const what = msg`[something-another-branch] something in another branch`;
          reportNameTaken(this, name, what, at);
        }
        bound.add(name);
        this.#boundHere.set(name, at);
        this.#names.set(name, branch.#names.get(name)!);
        const wildcard = branch.#captured.get(name);
        if (wildcard !== undefined) this.#captured.set(name, wildcard);
      }
    }
    this.keepTerminalsApart(branches);
  }

  /** Reports a named terminal that several scopes use, since their steps run at the same time. */
  keepTerminalsApart(branches: readonly Scope[]): void {
    const used = new Set<string>();
    for (const branch of branches) {
      for (const [name, at] of branch.#usedTerminals) {
        if (used.has(name)) this.report('language/shared-terminal', { name }, at);
        used.add(name);
        this.#usedTerminals.set(name, at);
      }
    }
  }

  terminal(name: string): OpenTerminal | undefined {
    return this.context.terminals.get(name);
  }

  /** Registers a named terminal on first use. Returns false after reporting an invalid name. */
  openTerminal(name: string, host: Selector | undefined, at: Span): boolean {
    if (name === MAIN_TERMINAL) {
      const what = msg`[terminal-every-host] the terminal that every host has`;
      return reportNameTaken(this, name, what, at);
    }
    if (!this.bind(name, 'terminal', at)) return false;
    this.context.terminals.set(name, { host });
    this.#usedTerminals.set(name, at);
    return true;
  }

  useTerminal(name: string, at: Span): void {
    this.#usedTerminals.set(name, at);
  }

  /** `<int as token>`: registers a capture, which is bound when the step ends. */
  capture(name: string, wildcard: string, at: Span): boolean {
    if (!this.#allowsCaptures) {
      this.report('language/no-capture', { name }, at);
      return false;
    }
    if (this.#pendingCaptures.has(name)) {
      return reportNameTaken(this, name, msg`[capture-step] a capture of this step`, at);
    }
    const rebindable = this.#captured.get(name) === wildcard;
    if (!this.#isFree(name, at, { rebindable })) return false;
    this.#pendingCaptures.set(name, { wildcard, at });
    return true;
  }

  bindCaptures(): void {
    for (const [name, { wildcard, at }] of this.#pendingCaptures) {
      this.#names.set(name, 'text');
      this.#captured.set(name, wildcard);
      this.#boundHere.set(name, at);
    }
    this.#pendingCaptures.clear();
  }

  /** Calls `read` with captures forbidden. Used for checks that may match many times or never, so have no one value. */
  withoutCaptures<T>(read: () => T): T {
    const before = this.#allowsCaptures;
    this.#allowsCaptures = false;
    const value = read();
    this.#allowsCaptures = before;
    return value;
  }

  /** Binds a name. `let` may redefine a name from an earlier `let`; `as` cannot redefine any name. */
  bind(name: string, kind: BoundKind, at: Span): boolean {
    const isBinding = kind === 'selector' || kind === 'text';
    const rebindable = isBinding && !this.#captured.has(name);
    if (!this.#isFree(name, at, { rebindable, isVariable: isBinding })) return false;
    this.#names.set(name, kind);
    this.#boundHere.set(name, at);
    return true;
  }

  /** A variable may hide the alias of a role, such as `master`, since the role keeps its own name. */
  #isFree(name: string, at: Span, { rebindable = false, isVariable = false }): boolean {
    if (!checkName(name, at, this)) return false;
    const what = this.#describeOwner(name, rebindable, isVariable);
    return what === undefined || reportNameTaken(this, name, what, at);
  }

  /**
   * Says what already has this name, or returns undefined if it is free. With `rebindable`, an earlier selector or text
   * may be replaced. A variable clashes only with a role's exact name; other names also clash with its aliases, in any
   * letter case.
   */
  #describeOwner(name: string, rebindable: boolean, isVariable: boolean): Text | undefined {
    if (this.hosts.includes(name)) return msg`[a-host] a host`;
    if (SELECTOR_KEYWORDS.includes(name)) return msg`[word-selectors] a selector keyword`;
    if (name === 'params' || name === 'matrix') return msg`[word-language] a keyword`;

    const role = this.roles.get(name.toLowerCase())?.role;
    if (isVariable ? role === name : role !== undefined) return msg`[role] a role`;
    if (this.context.loops.has(name)) return msg`[value-each] a value of \`each\``;

    const kind = this.#names.get(name);
    if (kind === undefined) return undefined;

    const isBinding = kind === 'selector' || kind === 'text';
    if (rebindable && isBinding) return undefined;
    if (kind === 'terminal') return msg`[terminal] a terminal`;

    const wildcard = this.#captured.get(name);
    if (wildcard !== undefined)
      return msg`[what-captured] what \`<${wildcard} as ${name}>\` captured`;
    if (kind === 'workload') return msg`[workload] a workload`;

    return isBinding
      ? msg`[binding-let] a binding of \`let\``
      : msg`[earlier-step] an earlier step`;
  }

  /** Returns `node` if it is a scalar. Otherwise reports that `wanted` was expected, and returns undefined. */
  scalar(node: SourceNode, what: string, wanted = msg`[string] a string`): ScalarNode | undefined {
    return node.kind === 'scalar' ? node : reportWrongShape(this, node, what, wanted);
  }

  /** Like `scalar`, for the value of `key`. Undefined if the key is missing. */
  scalarAt(map: MapNode, key: string, wanted?: Message): ScalarNode | undefined {
    const node = entryOf(map, key)?.value;
    return node && this.scalar(node, `\`${key}\``, wanted);
  }

  textAt(map: MapNode, key: string): string | undefined {
    return this.scalarAt(map, key, msg`[text] a string`)?.text.trim();
  }

  /** Looks up a definition by name, or reports `code`. `things` is the plural noun used when listing valid names. */
  lookUp<D>(entries: Entries<D>, { text, at }: ScalarNode, code: ErrorCode, things: string) {
    const entry = entries.get(text);
    if (entry) return entry.definition;
    return this.report(
      code,
      { name: text },
      at,
      unknownNameHint(text, [...entries.keys()], things),
    );
  }
}

/** The key whose value is being read, and the keys that are valid next to it. */
export interface Enclosing {
  readonly key: string;
  readonly siblings: readonly string[];
}
