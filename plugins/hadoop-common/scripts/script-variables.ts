/** The shell variables of a Hadoop script. Child processes see only exported variables. */

import { Variables } from '../../zookeeper/api.ts';

export class ScriptVariables {
  /** The underlying store, shared with the shell that runs files such as `hadoop-env.sh`. */
  readonly shell = new Variables();

  constructor(environment: ReadonlyMap<string, string>) {
    for (const [name, value] of environment) this.export(name, value);
  }

  /** Returns a variable's value, or an empty string if it is unset, as in bash. */
  get(name: string): string {
    return this.shell.get(name) ?? '';
  }

  set(name: string, value: string): void {
    this.shell.set(name, value);
  }

  /** `NAME=${NAME:-fallback}` */
  setDefault(name: string, fallback: string): string {
    if (this.get(name) === '') this.set(name, fallback);
    return this.get(name);
  }

  export(name: string, value?: string): void {
    if (value !== undefined) this.set(name, value);
    this.shell.export(name);
  }

  environment(): Map<string, string> {
    return this.shell.environment();
  }
}
