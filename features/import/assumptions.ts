/**
 * Decides which of an import's assumptions make a verdict unknown.
 *
 * The user's files rarely describe a whole cluster, so the import fills the gaps and records each choice as an
 * `Assumption`. `assess` and `rehearse` must report neither a pass nor a failure that a wrong assumption could reverse.
 * Ignoring assumptions would judge a cluster that the user does not have, while letting each one void every verdict
 * would leave few answers. So an assumption declares what it `affects`, and `isAffected` matches that against one
 * service's result. `openAssumptions` treats an assumption without `affects` as affecting everything, so a forgotten
 * declaration gives an unknown verdict rather than a false pass.
 *
 * For example, a vendor's release may have other defaults than the simulated one (`defaults`). With a limit of 60 s, an
 * outage of 10 s passes, since it could be `GUESS_FACTOR` (3) times longer and still fit. An outage of 30 s is unknown.
 * One of 90 s fails if a single point of failure or the user's own settings account for it (`followsFromSource`), and
 * is unknown if it exceeds the limit only through default timeouts.
 *
 * A `Guess` (guesses.ts) is a host count, a daemon's placement or a property value that the import chose. An assumption
 * marked `because: 'guess'` affects nothing here, because the callers weigh the guess for each failure
 * (features/assess/rows/explain.ts). For instance, a pass is unknown if the master that took over may not exist. If a
 * service does not work even without a fault, `standInsOf` (stand-ins.ts) finds the substituted values that may have
 * broken it, so that the user's files are not blamed.
 *
 * If an assumption lists `alternatives`, `assess` runs them too, and can keep a verdict on which they all agree.
 * `combinations` returns none if there are too many, since agreement among only some would prove nothing. The user can
 * also correct the cluster file, or list the assumption under `settled` (`withoutCorrected` in corrections.ts). A
 * generated cluster file keeps the open assumptions under `unknown:` (`unknownText` in cluster-file.ts); otherwise
 * saving an import would turn unknown verdicts into definite ones. That section does not store the guesses.
 */

import { uniqueBy } from '../../core/base/util/lists.ts';
import type {
  AffectedVerdicts,
  Alternative,
  Assumption,
} from '../../core/plugin/declarations/assumption.ts';
import { idOf } from '../../core/plugin/declarations/statement.ts';
import type { IdentifiedAssumption } from './imported.ts';
import { assume } from './wordings.ts';

/** A time-out that the import guessed may be this many times longer on the user's cluster. */
export const GUESS_FACTOR = 3;

/** Limits the cost: `assess` repeats all runs of a failure for each alternative. */
const MAX_ALTERNATIVES = 7;

const RUNNING_CLUSTER =
  "the running cluster's URL instead, such as `http://NAMENODE:9870` or `zk://HOST:2181`";

export const RESTART_POLICY =
  'the restart policy, as `systemd:` in the cluster file that `quorate init --conf` writes';

/** What the runs showed for one service. */
export interface ServiceEvidence {
  /** Whether the service needs this role. */
  dependsOn(role: string): boolean;
  /** The roles that the failure or the plan hits. */
  readonly hit: readonly string[];
  /** What fails. `nothing` is for the run without a fault, and for a plan. */
  readonly fails: 'host' | 'process' | 'nothing';
  /** True for the loss of a rack. */
  readonly isOfRack?: boolean;
  /** False if peers notice the failure at once, as when a process is killed. */
  readonly isSilent: boolean;
  readonly holds: boolean;
  /** The longest outage, as a share of the limit. */
  readonly shareOfLimit: number;
  /** True if a single point of failure, or the keys that the source sets, suffice for the failure. */
  readonly followsFromSource: boolean;
  /** True if clients wait for a daemon that has ended on a host that is still up. */
  readonly awaitsRestart: boolean;
}

/** The evidence that a cluster does not work although nothing has failed. */
export const BROKEN_WITHOUT_FAULT: ServiceEvidence = {
  dependsOn: () => true,
  hit: [],
  fails: 'nothing',
  isSilent: false,
  holds: false,
  shareOfLimit: 0,
  followsFromSource: false,
  awaitsRestart: false,
};

/** Returns the first assumption that, if wrong, could turn this pass into a failure or this failure into a pass. */
export function openAssumption(
  assumed: readonly Assumption[],
  evidence: ServiceEvidence,
): Assumption | undefined {
  return openAssumptions(assumed, evidence)[0];
}

export function openAssumptions(
  assumed: readonly Assumption[],
  evidence: ServiceEvidence,
): Assumption[] {
  return assumed.filter(({ affects }) => affects === undefined || isAffected(affects, evidence));
}

/** Returns every non-empty selection of at most one item per list, or nothing if there are too many selections. */
export function combinations<T>(choices: readonly (readonly T[])[]): T[][] {
  let selections: T[][] = [[]];
  for (const choice of choices) {
    selections = [
      ...selections,
      ...selections.flatMap((selection) => choice.map((option) => [...selection, option])),
    ];
    if (selections.length - 1 > MAX_ALTERNATIVES) return [];
  }
  return selections.slice(1);
}

/** Combines the unused versions of several files into the alternatives of a single assumption. */
export function combineAlternatives(choices: readonly (readonly Alternative[])[]): Alternative[] {
  return combinations(choices).map((parts) => ({
    condition: parts.map(({ condition }) => condition).join(' and '),
    sourceTexts: Object.assign({}, ...parts.map(({ sourceTexts }) => sourceTexts)),
  }));
}

function isAffected(affects: AffectedVerdicts, evidence: ServiceEvidence): boolean {
  const { holds, hit, fails, isSilent, followsFromSource, dependsOn } = evidence;
  const isHit = (roles: readonly string[]) =>
    roles.some((role) => hit.includes(role) && dependsOn(role));
  const isNarrowPass = holds && GUESS_FACTOR * evidence.shareOfLimit > 1;

  switch (affects.verdicts) {
    case 'none':
    case 'machine':
      return false;
    case 'services':
      return affects.roles.some(dependsOn);
    case 'losses':
      return isHit(affects.roles);
    case 'silences':
      return isHit(affects.roles) && isSilent && holds;
    case 'narrow-passes':
      return isHit(affects.roles) && isNarrowPass;
    case 'replacements':
      return isHit(affects.roles) && fails === 'host' && !isSilent;
    case 'kept-data':
      return isHit(affects.roles) && holds && fails !== 'process' && !isSilent;
    case 'hosts':
      return fails === 'host' || (fails === 'nothing' && !holds);
    case 'racks':
      return holds && evidence.isOfRack === true;
    case 'defaults':
      return holds ? isNarrowPass : !followsFromSource;
    case 'failures':
      return !holds;
    case 'restarts':
      return !holds && evidence.awaitsRestart;
  }
}

/** Says why a verdict is unknown, and names the one thing that settles it. */
export function describeOpenAssumption({ why, supply = RUNNING_CLUSTER }: Assumption): string {
  return `${why} ${howToResolve(supply)}`;
}

/** Formats an assumption for the list shown before any run. If its effect is broad, adds how to resolve it. */
export function describeAssumption(assumption: Assumption): string {
  const { why, affects, supply = RUNNING_CLUSTER, alternatives = [] } = assumption;
  const leaves = alternatives.length > 0 ? 'can leave' : 'leaves';
  const hasBroadEffect = !affects || ['services', 'losses', 'hosts'].includes(affects.verdicts);
  return hasBroadEffect
    ? `${why} This ${leaves} some verdicts unknown. ${howToResolve(supply)}`
    : why;
}

/** Several hosts or files may have the same assumption, which is listed once. */
export function describeAssumptions(assumed: readonly Assumption[]): string[] {
  return uniqueBy(assumed, idOf).map(describeAssumption);
}

/** Returns the id and the masked text of each distinct assumption, for JSON reports. */
export function identifyAssumptions(
  assumed: readonly Assumption[],
  secrets: { inMessage(text: string): string },
): IdentifiedAssumption[] {
  return uniqueBy(assumed, idOf).map((assumption) => ({
    id: idOf(assumption),
    text: secrets.inMessage(assumption.why),
  }));
}

function howToResolve(supply: string): string {
  return assume('how-to-resolve', { detail: supply }).why;
}
