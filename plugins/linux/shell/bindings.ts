/**
 * The variables, functions or aliases of a shell, as one command sees them. Commands of parallel branches share a
 * table while they overlap. A command still keeps seeing what it has assigned, as it would if it ran alone, so that
 * `for h in …` and `out=$(…)` are safe. A name that it read first, such as a counter, follows the other commands.
 */

export class Bindings<V> {
  /** Values that take precedence over the shared table. Undefined means unset. */
  private readonly own = new Map<string, V | undefined>();
  private readonly followed = new Set<string>();
  /** Names whose changes do not reach the shared table. */
  private readonly hidden = new Set<string>();

  constructor(private readonly shared = new Map<string, V>()) {}

  /** Returns the view of another command on the same table. */
  share(): Bindings<V> {
    return new Bindings(this.shared);
  }

  get(name: string): V | undefined {
    return this.own.has(name) ? this.own.get(name) : this.shared.get(name);
  }

  has(name: string): boolean {
    return this.get(name) !== undefined;
  }

  entries(): [string, V][] {
    const all = [...new Map([...this.shared, ...this.own])];
    return all.filter((entry): entry is [string, V] => entry[1] !== undefined);
  }

  set(name: string, value: V | undefined): void {
    if (this.own.has(name) || !this.followed.has(name)) this.own.set(name, value);
    if (this.hidden.has(name)) return;
    if (value === undefined) this.shared.delete(name);
    else this.shared.set(name, value);
  }

  /** Records that the command depends on the value, so that its later assignments count as updates. */
  follow(name: string): void {
    if (!this.own.has(name)) this.followed.add(name);
  }

  /** Whether other commands can change the value that this one sees. */
  isShared(name: string): boolean {
    return !this.own.has(name);
  }

  isLocal(name: string): boolean {
    return this.hidden.has(name);
  }

  /** Makes a name local. @returns a function that brings back the outer value */
  hide(name: string): () => void {
    const outer = this.get(name);
    const wasOwn = this.own.has(name);
    const wasHidden = this.hidden.has(name);
    this.own.set(name, outer);
    this.hidden.add(name);
    return () => {
      if (wasOwn) this.own.set(name, outer);
      else this.own.delete(name);
      if (!wasHidden) this.hidden.delete(name);
    };
  }

  /** Forgets what the previous command has read and assigned. */
  beginCommand(): void {
    this.own.clear();
    this.followed.clear();
  }
}
