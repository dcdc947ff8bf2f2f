/** A loaded and validated cluster, as plain data that can be sent to worker threads. */

import type { Assumption } from '../plugin/declarations/assumption.ts';
import type { Attachments } from '../plugin/declarations/attachments.ts';
import type { PortMapping } from '../plugin/declarations/containers.ts';
import type { ClusterPlan } from '../plugin/declarations/define.ts';
import type { ProgramPlan } from '../plugin/declarations/programs.ts';
import type { Versions } from '../plugin/declarations/releases.ts';
import type { DurationRange } from '../plugin/values/duration.ts';
import type { Span } from '../plugin/values/source.ts';
import type { Values } from '../plugin/values/type.ts';
import type { FileSystemRules, RunAssumption, TunedSetting } from '../result/result.ts';
import type { WriteBack } from '../simulator/host/disk/write-back.ts';
import type { SiteLatencies } from '../simulator/host/network/peers.ts';
import type { RESTART_POLICY_OPTIONS, SYSTEMD_OPTIONS } from './validate/sections.ts';

/** How to run a finding. `saved-finding.ts` derives this from the format of its file. */
export interface SavedFinding {
  /** Only for fingerprints. Decisions read the other fields. */
  readonly format: 1 | 2 | 3;
  /** Whether a run notes a step that no longer has an effect. */
  readonly notesMissedSteps: boolean;
  /** Maps a method to the name that it shared with another method, so that `nth` counts calls to both. */
  readonly methodAliases?: Readonly<Record<string, string>>;
}

/** Microseconds of virtual time. */
export type Micros = number;

export type Systemd = Values<typeof SYSTEMD_OPTIONS>;
export type RestartPolicy = Values<typeof RESTART_POLICY_OPTIONS>;

export interface ClusterModel extends ClusterPlan {
  readonly file: string;
  /** The name of the built-in cluster that this one is or extends, if any. */
  readonly builtIn?: string;
  /** What the tuned variant adds to that cluster. */
  readonly tuning?: readonly TunedSetting[];
  /** Set if the scenario is a finding that `quorate explore` has saved. */
  readonly finding?: SavedFinding;
  /** The properties that plugins added even though the user's configuration already assigns every daemon to a host. */
  readonly essentialKeys?: readonly string[];
  /** All loaded plugins, including required and implied ones, as absolute paths or built-in names. */
  readonly plugins: readonly string[];
  /** The scripts that run as roles; undefined if there are none. */
  readonly programs?: readonly ProgramPlan[];
  /** The names under `inherit-env`. Undefined without that key. */
  readonly inheritedVariables?: readonly string[];
  /** Undefined if there are none. */
  readonly secrets?: readonly DeclaredSecret[];
  /** The releases that the cluster or `--software` names; undefined if there are none. */
  readonly software?: Versions;
  /** The vendor's distribution that the software comes from, such as `CDH-6.3.2`. */
  readonly distribution?: string;
  /** The entries of `accepted-releases:`, such as `hadoop=3.2.1`; undefined if there are none. */
  readonly acceptedReleases?: readonly string[];
  readonly network: {
    /** The one-way latency between two different hosts. */
    readonly latency: Micros;
    /** Replaces `latency` between two hosts that both have a site. */
    readonly siteLatencies?: SiteLatencies;
    /** Maximum random delay added to each packet, chosen by the seed: 0..jitter. */
    readonly jitter: Micros;
    readonly bytesPerSecond: number;
    /** What connecting to a powered-off host gives: no response (`silent`), or "No route to host" after 3 s. */
    readonly unreachable: 'silent' | 'neighbour';
    /** Set if the real processes of each host have a network of their own. */
    readonly isolated?: true;
  };
  readonly disk: {
    readonly fsync: Micros;
    readonly capacityBytes: number;
    /** Undefined if the cluster does not set it. */
    readonly writeBack?: WriteBack;
    /** Set if the real processes of each host have a disk of their own. */
    readonly isolated?: true;
    /** Set if `isolated` is only the default. A run then has those disks only if one of its faults needs them. */
    readonly isOnDemand?: true;
    /** Set by `isolated: false` in a cluster without real programs. A real run then has no such disks, even if a fault needs them. */
    readonly isIsolationDeclined?: true;
    /** For isolated disks. Undefined if the cluster does not set it. */
    readonly fileSystem?: FileSystemRules;
    /** Set if the real service makes its data durable with `sync` or `syncfs`, which an isolated disk cannot see. */
    readonly reliesOnSyncfs?: true;
  };
  /** The systemd settings. If undefined, daemons start only at the request of a step, such as `run` or `heal`. */
  readonly systemd?: Systemd;
  /** Each daemon uses the first policy that matches its host and role. */
  readonly restartPolicies?: readonly RestartPolicy[];
  /** The simulated clock at the start of the run, in epoch milliseconds. */
  readonly epochMs: number;
  /** Startup times by program name. They override the programs' defaults. */
  readonly startup: Readonly<Record<string, { readonly minMs: number; readonly maxMs: number }>>;
  /** Like `startup`, but for processes that start after the scenario's timeline has begun. */
  readonly restartTimes?: ClusterModel['startup'];
  /** The entries of `restartTimes` that no file states. Undefined if there are none. */
  readonly defaultRestartTimes?: ClusterModel['startup'];
  /** The default uptime for scenarios that start from the running cluster. A run reads only `ScenarioModel.uptime`. */
  readonly uptime?: DurationRange;
  /** The entries of `unknown:`. A run only reports them. */
  readonly assumed?: readonly Assumption[];
  /** Set for a cluster with a `source:`. */
  readonly unsettled?: Unsettled;
  /** Set for a cluster with `compose:`. */
  readonly compose?: ComposePlan;
  readonly limits: { readonly events: number; readonly time: Micros; readonly bytes: number };
}

/** What a Compose project says beyond the settings of each program. */
export interface ComposePlan {
  /** The absolute paths of its Compose files. */
  readonly files: readonly string[];
  /** The absolute paths of `.env` and of each `env_file`. */
  readonly variableFiles: readonly string[];
  /** The variables that it has taken from those files, or from Quorate's environment. Their values are private. */
  readonly variables: readonly ComposeVariable[];
  readonly attachments: Attachments;
  /** By host. */
  readonly portMappings: Readonly<Record<string, readonly PortMapping[]>>;
  /** The keys that a run may be unable to honour, and that the user has not settled. */
  readonly doubtfulKeys: readonly DoubtfulKey[];
}

export interface ComposeVariable {
  readonly name: string;
  readonly value: string;
  readonly isFromShell: boolean;
}

export interface DoubtfulKey {
  /** Such as `db.mem_limit`. */
  readonly id: string;
  readonly service: string;
  readonly key: string;
  /** It is honoured if the machine allows this. */
  readonly needs?: 'several-users' | 'limits';
  /** It only takes something away from the service, so ignoring it causes no failure. */
  readonly isRestriction: boolean;
  readonly at: Span;
}

/** What an import guessed or substituted, and the user has not settled. */
export interface Unsettled {
  readonly assumptions: readonly RunAssumption[];
  /** The real cluster may have more daemons of these roles. */
  readonly guessedRoles: readonly string[];
  /** Reported with the assumptions, but part of no fingerprint. */
  readonly remarks?: readonly RunAssumption[];
  /** The assumptions in the words of 0.1.6, whose saved outcomes hashed them. */
  readonly asReleased?: readonly RunAssumption[];
}

/** An item of `secrets:`. It has one of these fields. */
export interface DeclaredSecret {
  /** The value itself. Masks find it in a model by the name of this field. */
  readonly secret?: string;
  /** An absolute path. */
  readonly file?: string;
  /** The name of a variable in Quorate's environment. */
  readonly env?: string;
}
