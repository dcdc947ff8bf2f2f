/** The names that `let`, `as` and captures have bound in a run. Each branch of `parallel` gets a copy. */

import type { BoundKind } from '../../plugin/values/types.ts';
import type { NameValues } from '../../scenario/step-parts.ts';
import type { CommandResults } from './command-results.ts';

/** Starts the names of handles without `as`. No name of the user can contain it. */
export const HIDDEN_PREFIX = '\0';

/** The result of a step with `as:`. */
export interface StepHandle {
  /** When the step ended, in microseconds. For a lasting fault, when the fault was healed. */
  endedAt: number | undefined;
  /** When a fault began. `since` counts from this time. */
  beganAt?: number | undefined;
  /** When a command was typed on its first host. */
  readonly typedAt?: number;
  readonly command?: CommandResults;
  heal?: () => void;
  readonly wasSkipped?: boolean;
}

export class BoundNames {
  /** Name -> its hosts, and the configured ids of the selected role on these hosts. */
  private hosts = new Map<string, { hosts: readonly string[]; ids: readonly string[] }>();
  private texts = new Map<string, string>();
  private handles = new Map<string, StepHandle>();
  private readListeners = new Map<string, () => void>();
  /** Grows whenever a name is bound. */
  revision = 0;

  constructor(
    /** All faults of the run in order of their start, for `heal: all`. */
    private readonly faults: StepHandle[] = [],
  ) {}

  /** Copies names into an inner scope: all for `closed` (a loop or `choose`), or those listed for an included file. */
  inner(visibleNames: 'closed' | readonly string[]): BoundNames {
    const copy = this.branch();
    if (visibleNames === 'closed') return copy;
    for (const names of [copy.hosts, copy.texts, copy.handles]) {
      for (const name of names.keys()) if (!visibleNames.includes(name)) names.delete(name);
    }
    return copy;
  }

  branch(): BoundNames {
    const copy = new BoundNames(this.faults);
    copy.hosts = new Map(this.hosts);
    copy.texts = new Map(this.texts);
    copy.handles = new Map(this.handles);
    copy.readListeners = new Map(this.readListeners);
    return copy;
  }

  bindHosts(name: string, hosts: readonly string[], ids: readonly string[] = hosts): void {
    this.revision += 1;
    this.texts.delete(name);
    this.hosts.set(name, { hosts, ids });
  }

  bindText(name: string, text: string): void {
    this.revision += 1;
    this.hosts.delete(name);
    this.texts.set(name, text);
    this.readListeners.delete(name);
  }

  /** Calls `listener` whenever a placeholder uses the present text of this name. */
  onRead(name: string, listener: () => void): void {
    this.readListeners.set(name, listener);
  }

  bindCaptures(captures: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(captures)) this.bindText(name, text);
  }

  /** Merges the names that the finished branches have bound, in branch order. */
  join(branches: readonly BoundNames[]): void {
    const before = this.branch();
    this.revision += 1;

    for (const branch of branches) {
      for (const [name, { hosts, ids }] of branch.hosts) {
        if (before.hostsOf(name) !== hosts) this.bindHosts(name, hosts, ids);
      }
      for (const [name, text] of branch.texts) {
        if (before.texts.get(name) !== text) this.bindText(name, text);
      }
      for (const [name, listener] of branch.readListeners) {
        if (before.readListeners.get(name) !== listener) this.onRead(name, listener);
      }
      for (const [name, handle] of branch.handles) this.handles.set(name, handle);
    }
  }

  setHandle(name: string, handle: StepHandle): void {
    this.revision += 1;
    this.handles.set(name, handle);
    if (handle.heal && !this.faults.includes(handle)) this.faults.push(handle);
  }

  has(name: string): boolean {
    return this.hosts.has(name) || this.texts.has(name) || this.handles.has(name);
  }

  /** Returns the values of these names as a text to compare, or undefined if one is not bound yet. */
  valuesOf(names: readonly string[]): string | undefined {
    if (!names.every((name) => this.has(name))) return undefined;

    // Each round of a loop binds a step's name again, and only its time tells the rounds apart.
    const values = names.map((name) => [this.peek(name), this.peek(name, 'id'), this.timeOf(name)]);
    return JSON.stringify(values);
  }

  hostsOf(name: string): readonly string[] | undefined {
    return this.hosts.get(name)?.hosts;
  }

  handle(name: string): StepHandle | undefined {
    return this.handles.get(name);
  }

  /** Returns when the step with this handle ended or, for a fault, when it began. */
  timeOf(name: string): number | undefined {
    const handle = this.handles.get(name);
    return handle?.beganAt ?? handle?.endedAt;
  }

  bound(): (readonly [name: string, kind: BoundKind])[] {
    return [
      ...[...this.hosts.keys()].map((name) => [name, 'selector'] as const),
      ...[...this.texts.keys()].map((name) => [name, 'text'] as const),
      ...[...this.handles]
        .filter(([name]) => isUserName(name))
        .map(([name, handle]) => [name, kindOf(handle)] as const),
    ];
  }

  values(): NameValues {
    const entries = [...this.hosts.keys(), ...this.texts.keys()].map((name) => [
      name,
      { text: this.peek(name), id: this.peek(name, 'id'), hosts: this.hostsOf(name) },
    ]);
    return Object.fromEntries(entries);
  }

  /** The `as` names of the faults that can still be healed. */
  lasting(): string[] {
    return [...this.handles]
      .filter(([name, { heal, endedAt }]) => isUserName(name) && heal && endedAt === undefined)
      .map(([name]) => name);
  }

  get healable(): StepHandle[] {
    return this.faults.filter(({ endedAt }) => endedAt === undefined);
  }

  /** Returns the value of `${{ name.field }}`. Scenario validation has already rejected unknown names. @throws UnavailableValueError */
  text = (name: string, field?: string): string => {
    const command = this.handles.get(name)?.command;
    if (command) return command.read(field ?? 'stdout', (other) => this.hostsOf(other));
    this.readListeners.get(name)?.();
    return this.peek(name, field);
  };

  /** Returns a name's value without counting as a read: no listener is called. An unbound name gives ''. */
  private peek(name: string, field?: string): string {
    const text = this.texts.get(name);
    if (text !== undefined) return text;
    const bound = this.hosts.get(name);
    if (bound) return (field === 'id' ? bound.ids : bound.hosts).join(' ');
    return this.handles.get(name)?.command?.summary ?? '';
  }
}

/** Whether the user chose the name. Faults without `as:` get internal names that start with NUL. */
function isUserName(name: string): boolean {
  return !name.startsWith(HIDDEN_PREFIX);
}

function kindOf({ command, heal }: StepHandle): BoundKind {
  if (command) return 'run';
  return heal ? 'fault' : 'step';
}
