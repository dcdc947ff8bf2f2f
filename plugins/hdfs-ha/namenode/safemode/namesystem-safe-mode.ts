/** Safe mode of `FSNamesystem`: at startup, manual, or because of low resources. */

import type { Condition, System } from '../../../../core/plugin/index.ts';
import { msg } from '../../../../core/plugin/internal.ts';
import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { traceOf } from '../../trace.ts';
import type { NamesystemLog } from '../namesystem/context.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import { lowResources, type ResourceCheck } from './resource-condition.ts';
import type { StartupSafeMode } from './startup-safe-mode.ts';

const LEAVE = 'Use "hdfs dfsadmin -safemode leave" to turn safe mode off.';

export const LOW_ON_SPACE = 'in safe mode after running low on disk space';
const RESOURCES_LOW =
  'Resources are low on NN. Please add or free up more resourcesthen turn off safe mode manually. NOTE:  If you turn off safe mode before adding resources, the NN will immediately return to safe mode. ';

export class NamesystemSafeMode {
  lastResourceCheck: ResourceCheck | undefined;
  private manual = false;
  private resourcesLow = false;

  constructor(
    private readonly sys: System,
    private readonly log: NamesystemLog,
    private readonly starting: StartupSafeMode,
  ) {}

  get on(): boolean {
    return this.manual || this.resourcesLow || this.starting.on;
  }

  get startup(): boolean {
    return !this.manual && !this.resourcesLow && this.starting.on;
  }

  get isOnlyForResources(): boolean {
    return this.resourcesLow && !this.manual;
  }

  get tip(): string {
    if (this.resourcesLow) return `${RESOURCES_LOW}${LEAVE}`;
    if (this.manual) return `It was turned on manually. ${LEAVE}`;
    return this.starting.tip;
  }

  get condition(): Condition | undefined {
    if (this.resourcesLow && this.lastResourceCheck) return lowResources(this.lastResourceCheck);
    if (!this.manual) return this.starting.condition;
    return {
      message: msg`[safe-mode-manual] is in manual safe mode`,
    };
  }

  enter(resourcesLow: boolean): void {
    const before = this.on;
    if (resourcesLow) this.resourcesLow = true;
    else this.manual = true;
    this.log.info('hdfs.StateChange', `STATE* Safe mode is ON.\n${this.tip}`);
    if (!before) traceOf(this.sys).observe('safe-mode', { on: true });
    this.publishDefect();
  }

  leave({ force } = { force: false }): void {
    if (!this.on) {
      this.log.info('hdfs.StateChange', 'STATE* Safe mode is already OFF');
      return;
    }

    const startup = this.starting.on;
    if (force) this.starting.acceptDataLoss();
    this.starting.end();
    if (this.starting.on) return;

    this.manual = false;
    this.resourcesLow = false;
    this.publishDefect();
    if (!startup) traceOf(this.sys).observe('safe-mode', { on: false });
  }

  /** Clears low-resource safe mode. Resources are checked again when this NameNode next becomes active. */
  forgetResources(): void {
    const before = this.on;
    this.resourcesLow = false;
    this.publishDefect();
    if (before && !this.on) traceOf(this.sys).observe('safe-mode', { on: false });
  }

  /** The other safe modes are a phase of the start or an operator's wish, but this one is a failure. */
  private publishDefect(): void {
    this.sys.publish({ defect: this.resourcesLow ? LOW_ON_SPACE : null });
  }

  /** @throws SafeModeException in safe mode, or RetriableException in an active HA NameNode's startup safe mode */
  check(refusal: string, isHAActive: boolean): void {
    if (!this.on) return;
    const error = this.exception(refusal);
    throw isHAActive && this.startup ? new JavaException(JAVA.retriable, error.text) : error;
  }

  exception(refusal: string): JavaException {
    const text = `${refusal}. Name node is in safe mode.\n${this.tip} NamenodeHostName:${this.sys.host.name}`;
    return new JavaException(HDFS_EXCEPTION.safeMode, text);
  }
}
