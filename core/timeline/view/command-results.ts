/** What the handle of a command gives to placeholders: `h.stdout`, `h.m1.stdout` and `h.all.stdout`. */

import { msg } from '../../base/errors/message.ts';
import { trimmedLines } from '../../plugin/matchers/pattern.ts';
import { UnavailableValueError } from '../../plugin/values/bound-options.ts';
import { findHostByName } from '../../plugin/values/names.ts';
import { ALL_HOSTS, splitResultField } from '../../plugin/values/placeholders.ts';

export interface HostResult {
  readonly host: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly output: string;
  readonly exit: number;
}

/** Is told that a placeholder has got one host's value, although the step ran on several. */
export type OneHostListener = (field: string, values: readonly string[]) => void;

export class CommandResults {
  /** @param last the result that a field without a host gives */
  constructor(
    private readonly results: readonly HostResult[],
    private readonly last: HostResult,
    private readonly onOneHostRead?: OneHostListener,
  ) {}

  /** @param hostsOf resolves a name from `let` @throws UnavailableValueError */
  read(path: string, hostsOf: (name: string) => readonly string[] | undefined): string {
    const { where, field } = splitResultField(path);
    const valuesOf = (results: readonly HostResult[]) =>
      results.map((result) => fieldOf(result, field));
    if (where === undefined) {
      if (this.results.length > 1) this.onOneHostRead?.(field, valuesOf(this.results));
      return fieldOf(this.last, field);
    }
    const selected =
      where === ALL_HOSTS
        ? this.results
        : (hostsOf(where) ?? [where]).map((host) => this.resultOn(host));
    // A host without output keeps its line, or it would seem to agree with the others.
    return valuesOf(selected).join('\n');
  }

  /** The last host's output, for comparing two handles. */
  get summary(): string {
    return fieldOf(this.last, 'stdout');
  }

  private resultOn(host: string): HostResult {
    const names = this.results.map((result) => result.host);
    const hostResult = this.results.find((result) => result.host === findHostByName(host, names));
    if (hostResult) return hostResult;
    const hosts = names.join(', ');
    throw new UnavailableValueError(
      msg`[no-result-on-host] the command has no result on ${host}, because it ran only on ${hosts}`,
    );
  }
}

function fieldOf(result: HostResult, field: string): string {
  if (field === 'exit') return String(result.exit);
  const printed = field === 'stderr' || field === 'output' ? result[field] : result.stdout;
  return trimmedLines(printed).join('\n');
}
