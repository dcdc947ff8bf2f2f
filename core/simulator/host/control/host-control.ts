/** Executes the timeline's commands on a host, and the commands of armed faults. */

import { english, messageToNotes } from '../../../base/errors/message.ts';
import type { Observation } from '../../../base/observation.ts';
import type { PlainValue } from '../../kernel/codec.ts';
import { conditionsOf } from '../conditions.ts';
import type { File } from '../disk/file.ts';
import type { Host } from '../host.ts';
import { EVENT_KIND } from '../kinds.ts';
import { type AddressChange, HOSTS_FILE, updateHostsFile } from '../network/address-change.ts';
import { mirrorDiskCommand, sendToRealDisk } from '../outside/real-disk.ts';
import { mirrorNetworkCommand } from '../outside/real-network.ts';
import { findInstalled } from '../process/executables.ts';
import type { Process } from '../process/process.ts';
import { mergeStartChanges } from '../process/start-changes.ts';
import { type Caveat, describeCaveat, qualifiersOf } from '../records/caveat.ts';
import { annotateGap, GAP_MESSAGE, type Gap } from '../records/gaps.ts';
import { type HitCall, hitCallToWords } from '../records/hit-call.ts';
import { annotateObservation } from '../records/observations.ts';
import { runningTimeouts } from '../records/timeout.ts';
import type { SystemError } from '../system.ts';
import { HostTerminal } from '../terminal/terminals.ts';
import { waitingPrograms } from '../terminal/waiting.ts';
import { ArmedFaults } from './armed-faults.ts';
import { CallFaults } from './call-faults.ts';
import { type ArmedFault, type HostCommand, type HostProbe, originalTerminal } from './control.ts';
import { contentOf, lend } from './file-answers.ts';
import { emitLateEvent } from './late-event.ts';
import { Probes } from './probes.ts';

type ProbeNeedingPower = Extract<
  HostProbe,
  { kind: 'file' | 'names' | 'log' | 'minor-exceptions' | 'waiting' | 'view' }
>;

export class HostControl {
  readonly armed = new ArmedFaults({
    fire: (trap, process, call) => this.fireTrap(trap, process, call),
    passes: (filter, data) => this.machine.options.passesEventFilter?.(filter, data) ?? false,
    watch: (calls) => sendToRealDisk(this.machine, { verb: 'watch', calls }),
    livingProcesses: () => this.machine.table.living.values(),
  });
  readonly calls = new CallFaults(
    (id, process, call) => this.reportFired(id, process, call),
    (method) => this.machine.options.methodAliases?.[method],
  );
  private readonly probes: Probes;
  private readonly terminals = new Map<string, HostTerminal>();

  constructor(private readonly machine: Host) {
    this.probes = new Probes(
      machine.lane,
      (probe) => this.answer(probe),
      (probe) => this.fileOf(probe),
      (probe) => this.writtenBackOf(probe),
    );
  }

  execute(control: HostCommand): void {
    const { machine } = this;
    const { net, table } = machine;
    mirrorDiskCommand(machine, control);
    mirrorNetworkCommand(machine, control);

    switch (control.verb) {
      case 'type':
        return this.type(control);
      case 'input':
        return this.terminals.get(control.terminal)?.input(control.id, control.input);
      case 'edit':
        return this.edit(control);
      case 'start':
        return machine.powered
          ? table.startService(control.program, control.argv, control.env)
          : undefined;
      case 'startup':
        return void table.startTimes.set(control.program, control);
      case 'change-start': {
        const merged = mergeStartChanges(table.startChanges.get(control.program), control.change);
        return void table.startChanges.set(control.program, merged);
      }
      case 'signal': {
        const process = table.living.get(control.pid);
        return process && table.signal(process, control.signal);
      }
      case 'power':
        return control.on
          ? machine.powerOn()
          : machine.powerOff(control.tearingFault, control.dropsUnsynced);
      case 'link':
        return net.links.add(control.rule);
      case 'unlink':
        return net.links.remove(control.id);
      case 'address':
        return this.changeAddress(control.change);
      case 'disk':
        return this.setDiskFault(control);
      case 'write-back':
        return machine.disk.writeBackNow();
      case 'clock':
        return machine.changeClock(control.offsetMs ?? undefined, control.ratePpm ?? undefined);
      case 'hook':
        return table.living.get(control.pid)?.setHook(control.name, control.open);
      case 'program-hook':
        return table.setHook(control.program, control.name, control.open);
      case 'command': {
        const process = table.living.get(control.pid);
        const handler = process?.commands.get(control.name);
        return process && handler && machine.enter(process, () => handler(control.argument));
      }
      case 'emit':
        return emitLateEvent(machine.lane, control.event);
      case 'probe':
        return this.probes.query(control);
      case 'unprobe':
        return this.probes.forget(control.id);
      case 'arm':
        return this.armed.arm(control.trap);
      case 'arm-call':
        return this.calls.arm(control.id, control.fault);
      case 'disarm':
        this.calls.disarm(control.id);
        return this.armed.disarm(control.id);
    }
  }

  /** Annotates the trace with a caveat. If a program rejected the feature, also emits an event for steps to check. */
  recordCaveat(process: Process, caveat: Caveat): void {
    const { lane } = this.machine;
    const [kind, name, text] = describeCaveat(caveat);
    const words = [kind, name, english(text), process.program.name, ...qualifiersOf(caveat)];
    lane.annotateOnce(`${kind} ${name}`, [...words, ...messageToNotes(text)]);

    if ('notModelled' in caveat && caveat.isRefused) {
      const terminal = this.terminalOf(process) ?? '';
      const { harm } = caveat;
      lane.emit(EVENT_KIND.refused, { name, terminal, ...(harm && { harm }) }, process.pid);
      // A disruptive command gets a note of its own.
      if (!harm) this.recordGap(process, { kind: 'refused', name });
      this.observe(process, { kind: 'program-unavailable', name });
    }
  }

  observe(process: Process, observation: Observation, step?: string): void {
    const owner =
      observation.kind === 'program-unavailable'
        ? this.recordUnavailable(process, observation)
        : process;
    if (owner)
      annotateObservation(this.machine.lane, { observation, program: owner.program.name, step });
  }

  /** Returns the daemon or workload whose script has needed the program, if there is one. */
  private recordUnavailable(
    process: Process,
    { name, notFound }: Observation<'program-unavailable'>,
  ): Process | undefined {
    if (notFound !== undefined) {
      const path = findInstalled(this.machine.disk, name);
      const offPath = path && { offPath: { host: this.machine.options.self.name, path } };
      const isRemoved = this.isRemovedCommand(process, notFound);
      this.recordGap(process, { kind: 'missing', name, isRemoved, ...offPath });
      if (isRemoved) return undefined;
    }

    process.missing?.add(name);
    return this.roleBehind(process);
  }

  /** Tells the timeline, if a step can have started the process: in a terminal, or through ssh. */
  recordGap(process: Process, gap: Gap): void {
    // A daemon in the foreground of a terminal is the step's command.
    const terminal = process.program.kind === 'role' ? this.terminalOf(process) : undefined;
    const owner = terminal === undefined ? process.gapOwner : { terminal };
    const { lane } = this.machine;
    if ('program' in owner && gap.kind !== 'session') return annotateGap(lane, owner.program, gap);

    const { command, isStatusTested } = process.launchContext;
    lane.sendToTimelineFirst([GAP_MESSAGE, { ...gap, owner, command, isStatusTested }]);
  }

  /** Every host starts with the commands of its shell's plugin. One that is not found is the scenario's doing. */
  private isRemovedCommand({ program }: Process, name: string): boolean {
    const command = this.machine.options.programs.get(name);
    return command !== undefined && command.plugin === program.plugin;
  }

  /** The nearest ancestor that runs a role. Undefined if the process runs one itself. */
  private roleBehind({ program, ppid }: Process): Process | undefined {
    const parent = this.machine.table.living.get(ppid);
    if (!parent || program.kind === 'role') return undefined;
    return parent.program.kind === 'role' ? parent : this.roleBehind(parent);
  }

  /** The name of the terminal whose shell is this process or one of its ancestors. */
  private terminalOf(process: Process): string | undefined {
    for (const terminal of this.terminals.values()) {
      if (terminal.shell === process) return terminal.name;
    }
    const parent = this.machine.table.living.get(process.ppid);
    return parent && this.terminalOf(parent);
  }

  private type(line: Extract<HostCommand, { verb: 'type' }>): void {
    const { machine } = this;
    const { terminal, id } = line;
    if (machine.powered) this.terminal(terminal).type(line);
    else machine.lane.emit(EVENT_KIND.lineEnded, { terminal, id, code: 255, prompt: '' });
  }

  private terminal(name: string): HostTerminal {
    const originalName = originalTerminal(name);
    const original = originalName === name ? undefined : this.terminal(originalName);
    return this.terminals.getOrInsertComputed(
      name,
      () => new HostTerminal(this.machine, name, original),
    );
  }

  private edit(edit: Extract<HostCommand, { verb: 'edit' }>): void {
    const { audit, disk, lane, powered } = this.machine;
    let error = powered ? '' : 'the host is powered off';

    const save = () => {
      if (edit.append) disk.append(edit.path, edit.content);
      else disk.write(edit.path, edit.content);
      // An editor syncs what it saves.
      disk.writeBackNow(edit.path);
    };

    try {
      if (powered) audit.change(undefined, edit.path, 'written', save);
    } catch (refused) {
      error = (refused as SystemError).message;
    }
    lane.emit(EVENT_KIND.edited, { id: edit.id, path: edit.path, error });
  }

  private setDiskFault({ fault, directory, id }: Extract<HostCommand, { verb: 'disk' }>): void {
    const { disk, lane } = this.machine;
    // Reject a missing directory. Otherwise a mistyped path would look like a fault that the cluster survived.
    if (fault && directory !== undefined && !disk.exists(directory)) {
      lane.fail('machine/no-such-directory', { host: lane.name, directory });
    }
    disk.setFault(fault ?? undefined, directory, id);
  }

  private changeAddress(change: AddressChange): void {
    const { machine } = this;
    const { disk, net } = machine;
    if (change.address !== change.previous) {
      if (change.host === net.hostName) machine.powerOff();
      net.move(change.host, change.address);
    }
    const text = disk.textOf(HOSTS_FILE);
    if (text !== undefined)
      disk.replaceSynced(HOSTS_FILE, updateHostsFile(text, change, net.hostName));
  }

  private reportFired(id: string, { pid }: Process, call: HitCall | undefined): void {
    const { lane } = this.machine;
    if (call) lane.annotate(hitCallToWords(id, call));
    lane.emit(EVENT_KIND.fired, { id }, pid);
  }

  private fireTrap(trap: ArmedFault, process: Process, call: HitCall | undefined): void {
    this.reportFired(trap.id, process, call);
    for (const action of trap.actions) this.execute(action);
  }

  /** Answers a probe from the host's current state. Runs between events and adds nothing to the trace. */
  answer(probe: HostProbe): PlainValue {
    const { powered, table, logWarnings, audit, callLog } = this.machine;
    switch (probe.kind) {
      case 'all-complaints':
        return logWarnings.all;
      case 'complaints':
        return (
          logWarnings.ofSyslog(probe.program) ?? logWarnings.ofFile(this.logPathOf(probe.program))
        );
      case 'errors':
        return logWarnings.errors;
      case 'audit':
        return [audit.record];
      case 'file-states':
        return probe.paths.map((path) => audit.stateOf(path));
      case 'can-tear':
        return this.machine.disk.canTearAt(this.machine.lane.now + probe.afterUs);
      case 'ports':
        return this.machine.net.listeners.records;
      case 'calls':
        return [audit.calls.record];
      case 'call-log':
        return callLog.records;
      case 'awaits':
        return table.living.get(probe.pid)?.pendingAwaits?.records ?? [];
      case 'conditions':
        return this.conditionsAt(probe.timeUs);
      case 'time-outs':
        return [...table.living.values()].flatMap(runningTimeouts);
      default:
        return powered ? this.answerWithPower(probe) : null;
    }
  }

  private answerWithPower(probe: ProbeNeedingPower): PlainValue {
    const { table, logWarnings } = this.machine;
    switch (probe.kind) {
      case 'file':
        return this.fileAnswer(probe.path, this.writtenBackOf(probe)?.count);
      case 'names':
        return this.namesIn(probe.path);
      case 'log':
        return this.logAnswer(probe);
      case 'minor-exceptions':
        return logWarnings.minorOfFile(this.logPathOf(probe.program));
      case 'waiting': {
        const shell = this.terminals.get(probe.terminal)?.shell;
        return shell ? waitingPrograms(shell, [...table.living.values()]) : [];
      }
      case 'view': {
        const process = this.processOf(probe.program);
        return process ? this.readView(process, probe.view, probe.argument) : null;
      }
    }
  }

  private logAnswer(probe: Extract<HostProbe, { kind: 'log' }>): PlainValue {
    const file = this.fileOf(probe);
    if (!file) return null;

    const { newFromUs } = probe;
    const answer = file.isEvicted ? lend(file) : contentOf(file);
    return newFromUs === undefined ? answer : { ...answer, oldBytes: file.sizeBefore(newFromUs) };
  }

  private logPathOf(program: string): string | undefined {
    return this.processOf(program)?.logFile ?? this.machine.table.logs.get(program);
  }

  /** The clock of an idle host stands at its last event, but a condition may depend on how long ago that was. */
  private conditionsAt(timeUs: number): PlainValue {
    const { lane, table } = this.machine;
    const lastEventUs = lane.now;
    lane.now = Math.max(lastEventUs, timeUs);
    const conditions = [...table.living.values()].flatMap((process) => {
      lane.progress?.enter(lane.index, -process.pid, `a condition of ${process.title}`, 0);
      const processConditions = conditionsOf(process);
      lane.progress?.leave();
      return processConditions;
    });
    lane.now = lastEventUs;
    return conditions as unknown as PlainValue;
  }

  /** A view runs outside its process, so its exceptions and endless loops need handling of their own. */
  private readView(process: Process, name: string, argument: string): PlainValue {
    const view = process.views.get(name);
    if (view === undefined) return null;
    if (!process.program.isUserCode) return view(argument);

    const { lane } = this.machine;
    const title = `a view of ${process.title}`;
    lane.progress?.enter(lane.index, -process.pid, title, 0);
    process.hasReadClock = false;

    try {
      const answer = view(argument);
      if (process.hasReadClock) this.probes.noteClockRead();
      return answer;
    } catch (error) {
      this.machine.failWith(title, error);
      return null;
    } finally {
      lane.progress?.leave();
    }
  }

  private processOf(name: string): Process | undefined {
    return [...this.machine.table.living.values()].find(({ program }) => program.name === name);
  }

  /** The file whose content is the answer to a probe, if there is one. */
  private fileOf(probe: HostProbe): File | undefined {
    const { powered, table, disk } = this.machine;
    if (!powered || (probe.kind !== 'file' && probe.kind !== 'log')) return undefined;
    const fileAt = (path?: string) => (path && disk.exists(path) ? disk.fileAt(path) : undefined);
    if (probe.kind === 'file') return fileAt(probe.path);
    const process = this.processOf(probe.program);
    return process?.log?.file ?? fileAt(process?.logFile ?? table.logs.get(probe.program));
  }

  private writtenBackOf(probe: HostProbe): ReturnType<File['writtenBack']> | undefined {
    if (probe.kind !== 'file' || !probe.withWrittenBack || !this.fileOf(probe)) return undefined;
    return this.machine.disk.writtenBack(probe.path);
  }

  private namesIn(path: string): PlainValue {
    const { disk } = this.machine;
    if (!disk.exists(path) || disk.stat(path).kind !== 'directory') return null;
    const isDirectory = (name: string) => disk.stat(`${path}/${name}`).kind === 'directory';
    return disk.list(path).map((name) => (isDirectory(name) ? `${name}/` : name));
  }

  private fileAnswer(path: string, writtenBack = 0): PlainValue {
    const { disk } = this.machine;
    if (!disk.exists(path)) return null;
    const file = disk.fileAt(path);
    return file ? contentOf(file, writtenBack) : { directory: true };
  }
}
