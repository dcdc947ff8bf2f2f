/** Turns what was left out into the lines of a report, without any value that may be a secret. */

import { unique, uniqueBy } from '../../core/base/util/lists.ts';
import { mayBeSecret, SECRET_MASK } from '../../core/base/util/secret-names.ts';
import { UNUSED_VALUE } from '../../core/plugin/keys/configuration-keys.ts';
import type { LeftOut, RaisedLimit } from '../../core/result/experiment-result.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { Step } from '../../core/scenario/model.ts';
import { ConfFileRedactor } from '../../report/redaction/redacted-files.ts';
import { Secrets } from '../../report/redaction/secrets.ts';
import type { KeyCandidate } from './cluster-keys.ts';
import type { LimitCandidate } from './limits.ts';
import type { StepCandidate } from './steps.ts';

/** Something that an experiment can leave out. */
export type Removable = KeyCandidate | StepCandidate;

export class Quoter {
  private readonly secrets = new Secrets();
  private readonly redactor: ConfFileRedactor;

  constructor(cluster: LoadedCluster) {
    this.redactor = new ConfFileRedactor([cluster], this.secrets, '');
  }

  /** Whether the simulation is known not to read the key. */
  isUnread({ conf, key }: KeyCandidate): boolean {
    return conf !== undefined && this.redactor.redactValue(conf, key, 'any text') === UNUSED_VALUE;
  }

  linesOf(candidate: Removable): LeftOut[] {
    if ('steps' in candidate) return [this.lineOfSteps(candidate)];
    const { conf, key, value, places } = candidate;
    const text = this.keyText(conf, key, value);
    const lines = places.map(({ at: { file, line } }) => ({ file, line, text, key }));
    return uniqueBy(lines, ({ file, line }) => `${file}:${line}`);
  }

  private lineOfSteps({ ran, key, at, round, rounds }: StepCandidate): LeftOut {
    return {
      file: at.file,
      line: at.line,
      text: unique(ran.map((step) => this.stepText(step, key))).join(' | '),
      ...(key && { key }),
      ...(round && { round }),
      ...(rounds && { rounds: rounds.length }),
    };
  }

  private stepText(step: Step, key: string | undefined): string {
    if (step.verb !== 'configure') return this.secrets.inText(step.title);
    if (key === undefined) return `configure: ${step.file}`;
    return step.unset.includes(key) ? `unset: ${key}` : this.keyText(step.file, key, step.set[key]);
  }

  private keyText(conf: string | undefined, key: string, value: string | undefined): string {
    const isShown =
      value !== undefined &&
      !mayBeSecret(key, value) &&
      (conf === undefined || this.redactor.redactValue(conf, key, value) === value);
    return `${key}: ${isShown ? value.trim().replace(/\s*\n\s*/g, ' ') : SECRET_MASK}`;
  }
}

export function quoteLimit({ file, limit: key, was, value }: LimitCandidate): RaisedLimit {
  return { text: `${key}: ${value}`, conf: file, key, value, was };
}
