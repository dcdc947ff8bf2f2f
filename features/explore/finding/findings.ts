/**
 * Groups failed storms by cause. The first storm of each group is shrunk and saved.
 *
 * A "symptom" is how a run failed. It is "exact" if it identifies the cause by itself, as a violated invariant does. A
 * diagnosis has a `cause` only if a known failure mode explains it, whereas a finding's `cause` is always its name.
 */

import { join, posix } from 'node:path';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { failureReasons } from '../../../report/failure/failure.ts';
import { faultLines } from '../../services/run-folder/timeline.ts';
import { type Phase, violationsOfKind } from '../../trials/facts.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import { type Harm, isSevere, largestHarms } from '../../trials/harm.ts';
import { isSameSymptom, slugify } from '../../trials/symptom.ts';
import type { ReportClaim } from '../../trials/verdict.ts';
import type { StormFinding } from '../exploration.ts';
import { reproduce } from '../real/reproduce.ts';
import { removeLogs, saveLogs } from '../real/runner.ts';
import {
  describeFaultVariant,
  describeLink,
  drawnFaults,
  formatAction,
  isHold,
  parseMicrosOrZero,
  type Storm,
  type StormAction,
  stormFaults,
} from '../storm/storm.ts';
import type { StormRunner, Trial } from '../trial.ts';
import { applyFixToStorm, diagnose, fixAsConfLayer, type StormDiagnosis } from './causes.ts';
import { formatFindingFile } from './file.ts';
import { hasManyFaults, withoutFaults } from './halve-faults.ts';
import { relocateFailure } from './relocate.ts';
import { shrink } from './shrink.ts';
import { rolesWithSpares } from './spares.ts';
import { upgradeAcceptedName } from './upgrade-accept.ts';

interface FindingName {
  readonly name: string;
  /** Whether an entry of `nemesis.accept` refers to the finding. */
  isAcceptedAs(entry: string): boolean;
}

/** The failed storms that have the same cause. */
export interface FindingGroup extends StormDiagnosis {
  finding: StormFinding;
}

export interface FindingsListener {
  /** Called when a storm fails in a new way. `draft` is its file until it has been shrunk. */
  onFailure(number: number, title: string, draft: string): void;
  /** Saves a scenario, and returns its path, which differs if the preferred one is taken. */
  saveFile(preferredPath: string, text: string): string;
  removeFile(draft: string): void;
}

type Reduction = Pick<StormFinding, 'isMinimal' | 'reproduction'>;

/** Caps the findings that fail in the same way. More rarely have a new cause, and each is expensive to shrink. */
const MAX_PER_SYMPTOM = 3;

export class FindingCollector {
  private readonly groups: FindingGroup[] = [];

  constructor(
    private readonly trials: StormRunner,
    private readonly listener: FindingsListener,
    /** Whether the time of the search is up, which ends the reruns of real processes. */
    private readonly isOver: () => boolean = () => false,
  ) {}

  get all(): StormFinding[] {
    return this.groups.map(({ finding }) => finding);
  }

  /** An accepted finding excuses any amount of the harm that it lists. */
  get claims(): ReportClaim[] {
    return this.all.map(({ accepted, harms = [] }) => ({
      holds: accepted !== undefined,
      shows: harms.map((harm) => ({ ...harm, amount: Infinity })),
    }));
  }

  isAccepted(diagnosis: StormDiagnosis): boolean {
    return this.findingOf(diagnosis, 0).accepted !== undefined;
  }

  /** Whether the failure belongs to a finding that fails the search already. */
  isKnown(diagnosis: StormDiagnosis): boolean {
    const group = this.groupOf(diagnosis);
    return group !== undefined && group.finding.accepted === undefined;
  }

  /** Saves a failure that is not a finding yet. Returns a function that removes its files. */
  saveDraft(trial: Trial, number: number): () => void {
    const draft = this.save({ trial, cause: undefined }, number, {}, `storm-${number}`);
    if (draft.scenario)
      this.listener.onFailure(number, `${draft.title} (beside other storms)`, draft.scenario.file);
    return () => this.removeDraft(draft);
  }

  private removeDraft({ scenario, logs }: StormFinding): void {
    if (scenario) this.listener.removeFile(scenario.file);
    removeLogs(logs);
  }

  /** Adds a failed storm to its group. Returns the group only if it is new. */
  async add(diagnosis: StormDiagnosis, number: number): Promise<FindingGroup | undefined> {
    const existingGroup = this.groupOf(diagnosis);
    if (existingGroup) {
      countStorm(existingGroup, diagnosis);
      const hidden = await this.findHiddenFailure(diagnosis.trial, existingGroup);
      return hidden && this.add(hidden, number);
    }

    const otherFailures: Trial[] = [];
    const group = await this.addNew(diagnosis, number, (trial) => otherFailures.push(trial));
    for (const trial of otherFailures) {
      const otherDiagnosis = { trial, cause: undefined };
      if (!this.groupOf(otherDiagnosis)) await this.add(otherDiagnosis, number);
    }
    return group;
  }

  /**
   * A storm with many faults often has all the kinds that a finding needs, yet fails for another reason. So it runs again
   * without each of those kinds in turn, which costs far less than shrinking. Returns a failure that fits no group.
   */
  private async findHiddenFailure(
    { storm, symptom }: Trial,
    group: FindingGroup,
  ): Promise<StormDiagnosis | undefined> {
    const { trials } = this;
    if (group.cause || symptom!.isExact || !hasManyFaults(storm)) return undefined;
    if (trials.subjects[storm.subject]!.isReal) return undefined;

    for (const variant of unique(drawnFaults(group.trial.storm).map(describeFaultVariant))) {
      const blamed = drawnFaults(storm).filter((fault) => describeFaultVariant(fault) === variant);
      const rest = withoutFaults(storm, blamed);
      const wouldBeGrouped = this.groupOf({
        trial: { ...group.trial, storm: rest },
        cause: undefined,
      });
      if (wouldBeGrouped || drawnFaults(rest).length === 0) continue;

      const trial = await trials.attempt(rest);
      const diagnoses = trial?.symptom ? await diagnose(trial, trials) : [];
      const hidden = diagnoses.find((diagnosis) => !this.groupOf(diagnosis));
      if (hidden) return hidden;
    }
    return undefined;
  }

  /**
   * Shrinks a storm that fits no group, and saves it as a finding. Meanwhile a draft file holds the smallest failing
   * storm so far. If the result has the name of an existing finding, it is counted there, and undefined is returned.
   */
  private async addNew(
    diagnosis: StormDiagnosis,
    number: number,
    onOtherFailure: (trial: Trial) => void,
  ): Promise<FindingGroup | undefined> {
    const { trials, listener, isOver } = this;
    const { cause, trial: failed } = diagnosis;
    const { accepted, title } = this.findingOf(diagnosis, number);
    const { isReal } = trials.subjects[failed.storm.subject]!;
    // If neither the cause nor the error identifies the finding, name it after the faults that remain after shrinking.
    const isNamed = cause !== undefined || failed.symptom!.isExact;

    const saveDraft = (trial: Trial) => this.save({ trial, cause }, number, {}, `storm-${number}`);
    let draft = saveDraft(failed);
    if (draft.scenario) listener.onFailure(number, title, draft.scenario.file);
    const onSmaller = (trial: Trial) => {
      const previous = draft;
      const smaller = saveDraft(trial);
      // An accepted storm has no file, so the earlier one is still to be removed.
      draft = { ...smaller, scenario: smaller.scenario ?? previous.scenario };
      removeLogs(previous.logs);
    };

    const reduce = (): Promise<Reduction & { readonly trial: Trial }> =>
      isReal
        ? reproduce(failed, trials, { isOver, onSmaller, onOtherFailure })
        : shrink(failed, trials, onSmaller);

    const skipsReduction = accepted !== undefined && (isNamed || isReal);
    const { trial, ...reduction } = skipsReduction ? { trial: failed } : await reduce();

    const { cause: name } = this.findingOf({ trial, cause }, number);
    const groupWithSameName = this.groups.find((group) => group.finding.cause === name);
    const saved = groupWithSameName ? undefined : this.save({ trial, cause }, number, reduction);
    this.removeDraft(draft);
    if (!saved) return void countStorm(groupWithSameName!, diagnosis);

    const finding = await this.withReplay(withHarmsOf(saved, diagnosis), trial, cause);
    this.groups.push({ trial, cause, finding });
    return this.groups.at(-1);
  }

  /**
   * Writes a finding's scenario, and the logs of a real run, unless it is accepted. `draftName` overrides the file's
   * name.
   */
  private save(
    diagnosis: StormDiagnosis,
    number: number,
    reduction: Reduction,
    draftName?: string,
  ): StormFinding {
    const finding = this.findingOf(diagnosis, number, reduction);
    if (!finding.scenario) return finding;
    const file = this.listener.saveFile(
      this.fileOf(draftName ?? finding.cause),
      finding.scenario.text,
    );
    const saved = saveLogs(diagnosis.trial, this.trials.runner.directory, posix.parse(file).name);
    return { ...finding, scenario: { ...finding.scenario, file }, ...saved };
  }

  private fileOf(name: string): string {
    return toPosixPath(join(this.trials.runner.directory, `${name.replaceAll('/', '-')}.yaml`));
  }

  /**
   * Finds a failed storm's group without shrinking it. A known failure mode decides by its id. Otherwise the symptom
   * must be the same and, unless it is exact, the storm must include every kind of fault in the group's shrunk storm.
   * Once a symptom has `MAX_PER_SYMPTOM` unaccepted groups, the first of them takes all storms that fit none.
   */
  private groupOf({ trial, cause }: StormDiagnosis): FindingGroup | undefined {
    if (cause) return this.groups.find((group) => group.cause?.id === cause.id);
    const { symptom, storm } = trial;
    const groupsWithSymptom = this.groups.filter(
      (group) => !group.cause && isSameSymptom(symptom, group.trial.symptom!),
    );
    const variants = stormFaults(storm).map(describeFaultVariant);
    const unacceptedGroups = groupsWithSymptom.filter(
      ({ finding }) => finding.accepted === undefined,
    );
    const explains = ({ trial }: FindingGroup) =>
      symptom!.isExact ||
      stormFaults(trial.storm).every((action) => variants.includes(describeFaultVariant(action)));
    return (
      groupsWithSymptom.find(explains) ??
      (unacceptedGroups.length >= MAX_PER_SYMPTOM ? unacceptedGroups[0] : undefined)
    );
  }

  /** Builds a finding without saving it. */
  private findingOf(
    { trial, cause }: StormDiagnosis,
    firstStorm: number,
    { isMinimal = false, reproduction }: Reduction = {},
  ): StormFinding {
    const { storm, result } = trial;
    const { title } = trial.symptom!;
    const subject = this.trials.subjects[storm.subject]!;

    const { name, isAcceptedAs } = this.nameOf({ trial, cause });
    const accepted = subject.nemesis.accept.find((entry) => isAcceptedAs(entry.cause))?.because;

    const fix = cause ? [cause.fix, cause.cost ?? []].flat().join(' ') : result.failure!.hint;
    const spares = rolesWithSpares(trial, subject);
    const images = result.realProcesses?.images;
    const header = {
      title,
      first: firstStorm,
      isMinimal,
      reproduction,
      ...(images && { images }),
      spares,
      why: cause?.why,
      fix,
    };
    const keys = cause?.set && fixAsConfLayer(cause);

    return {
      cause: name,
      storms: 1,
      ...header,
      accepted,
      set: cause?.set?.map(({ file, key, value }) => ({ file, key, value })),
      saferFix: cause?.saferFix,
      faults: faultSteps(storm, trial.phase),
      ...(result.realProcesses && { realFaults: faultLines(result) }),
      reasons: failureReasons(result.failure!, result.realProcesses?.powerCuts),
      history: result.failure!.history,
      ...(accepted === undefined && {
        scenario: {
          file: this.fileOf(name),
          ...formatFindingFile(trial, subject, { ...header, keys }),
        },
      }),
    };
  }

  /**
   * A finding's name is the failure mode's id, or else the symptom with a suffix. `nemesis.accept` may list a symptom
   * with or without the suffix, so users' files depend on these names.
   */
  private nameOf({ trial, cause }: StormDiagnosis): FindingName {
    if (cause) return { name: cause.id, isAcceptedAs: (entry) => entry === cause.id };

    const symptom = trial.symptom!;
    const { isReal } = this.trials.subjects[trial.storm.subject]!;
    const suffix = symptom.isExact ? this.numberSuffix(trial) : this.faultsSuffix(trial);
    const name = symptom.name + suffix;
    return {
      name,
      isAcceptedAs: (entry) =>
        [symptom.name, name].includes(upgradeAcceptedName(entry, symptom, suffix, isReal)),
    };
  }

  /** Returns a suffix such as `-2` if the name of the trial's symptom is taken. */
  private numberSuffix({ symptom }: Trial): string {
    const namesakes = this.groups
      .map(({ trial }) => trial.symptom!)
      .filter(({ name, detail }) => name === symptom!.name && detail !== symptom!.detail);
    return namesakes.length > 0 ? `-${namesakes.length + 1}` : '';
  }

  /** Returns a suffix such as `-after-kill-and-pause`. */
  private faultsSuffix({ storm, phase }: Trial): string {
    const variants = [...new Set(stormFaults(storm).map(describeFaultVariant))].sort();
    if (variants.length === 0) return '';

    // Accepting an outage during a fault must not accept one after healing.
    const when = phase === 'during-fault' ? 'during' : 'after';
    return `-${when}-${slugify(variants.join('-and-'))}`;
  }

  /** Makes the explanation cite the lines of the saved file and of users' code, mostly by running that file. Also tests the fix. */
  private async withReplay(
    finding: StormFinding,
    { storm, result, isDetailed }: Trial,
    cause: ResolvedFailureMode | undefined,
  ): Promise<StormFinding> {
    const { scenario } = finding;
    if (!scenario) return finding;

    const { runner } = this.trials;
    const { isReal } = this.trials.subjects[storm.subject]!;
    const name = posix.basename(scenario.file);
    const [model] = (await runner.read([[name, scenario.text]])).scenarios;
    const fixedStorm = cause?.set && applyFixToStorm(storm, cause);
    const [replay, trialWithFix] = await Promise.all([
      model && !isDetailed && !isReal ? runner.run(model) : undefined,
      fixedStorm && this.trials.attempt(fixedStorm),
    ]);

    const needsRelocation = model && (!replay || replay.result.interrupted);
    const [stormModel] = needsRelocation ? (await this.trials.load(storm)).scenarios : [];
    const failure = stormModel
      ? relocateFailure(result.failure!, stormModel, model!)
      : replay?.result.failure;

    return {
      ...finding,
      ...(failure && {
        reasons: failureReasons(failure, result.realProcesses?.powerCuts),
        history: failure.history,
      }),
      ...(trialWithFix &&
        !trialWithFix.result.interrupted && { isCured: trialWithFix.result.passed }),
    };
  }
}

/** Lists one step for each fault. A comment gives its point or its length, if other steps decide that. */
export function faultSteps(storm: Storm, failedPhase?: Phase): string[] {
  const faults = stormFaults(storm);
  // A held call is listed with the fault that it places. If that is gone, the call itself disturbs the run.
  const isLoneHold = (action: StormAction) =>
    isHold(action) && !faults.some(({ link }) => link && link === action.link);
  const listed = [...storm.actions, ...compact([storm.lasting])].filter(
    (action) => faults.includes(action) || isLoneHold(action),
  );

  return listed.map((fault) => {
    const { link } = fault;
    const isPlaced = link && storm.actions.find((action) => action.link === link) !== fault;
    const lastsUs = failedPhase === 'during-fault' ? 0 : lengthUs(fault, storm);
    const isChecked = storm.actions.some(({ loss }) => loss);
    const details = compact([
      isPlaced && `at ${describeLink(link)}`,
      lastsUs > 0 && `for ${isChecked ? 'at least ' : ''}${formatDuration(lastsUs)}`,
    ]);
    return formatAction(fault) + (details.length > 0 ? ` # ${details.join(', ')}` : '');
  });
}

/** Returns 0 unless this is the storm's only fault, and one fixed wait decides its length. */
function lengthUs(fault: StormAction, storm: Storm): number {
  const { actions } = storm;
  if (!fault.isUntimed || fault.step.for || drawnFaults(storm).length > 1) return 0;
  const laterActions = actions.slice(actions.indexOf(fault) + 1);
  const [wait, ...otherSteps] = laterActions.filter(({ link, phase }) => !link && !phase);
  const hasOneFixedWait = otherSteps.length === 0 && (storm.outageMs || storm.kind === 'opening');
  return hasOneFixedWait ? parseMicrosOrZero(wait?.step.wait) : 0;
}

/** A known cause explains all harm of its storm. Otherwise a finding stands only for the harm that failed the run. */
function harmsOf({ trial: { harms, result }, cause }: StormDiagnosis): Harm[] {
  const failedMeasures = violationsOfKind(result.failure?.violations ?? [], 'measure').map(
    ({ measure }) => measure,
  );
  return harms.filter(
    (harm) => isSevere(harm) && (cause || harm.kind !== 'loss' || failedMeasures.includes(harm.of)),
  );
}

function withHarmsOf(finding: StormFinding, diagnosis: StormDiagnosis): StormFinding {
  const harms = largestHarms([...(finding.harms ?? []), ...harmsOf(diagnosis)]);
  return harms.length > 0 ? { ...finding, harms } : finding;
}

function countStorm(group: FindingGroup, diagnosis: StormDiagnosis): void {
  group.finding = { ...withHarmsOf(group.finding, diagnosis), storms: group.finding.storms + 1 };
}
