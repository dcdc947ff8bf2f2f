/**
 * Warnings about valid input that is probably a mistake. They do not change the exit code. A cluster file
 * disables a warning with its `without` key, and a plugin adds warnings with its `advice` field.
 */

import type { ErrorEntry } from './entry.ts';

export const WARNINGS = {
  'cluster/port-twice': {
    message: '{who} both need port {port} on the same host, but only the first can bind to it',
    hint: 'Use a different port for each listener.',
  },
  'cluster/role-assumed': {
    message: 'the files imply another {role} but do not name its host, so it runs on `{host}`',
    hint: 'Add `roles: [{role}]` to its host.',
  },
  'cluster/file-as-keys': {
    message:
      'your files do not say where these daemons run, so `{name}` is applied on top of `roles`, which add {keys}',
    hint: 'To test the file as it is, write `daemons` instead of `roles`.',
  },
  'cluster/role-advised': {
    message: 'no host runs `{role}`: {why}',
    hint: 'Add `{role}` to `roles`.',
  },
  'cluster/no-daemon': {
    message: 'no host runs a daemon of the plugin `{plugin}`, so that system is not started',
    hint: 'Use a built-in cluster (`quorate/{plugin}`), assign roles (`roles: [{role}, …]`), or import your files (`conf: ./etc`).',
  },
  'cluster/unused-roles': {
    message:
      'no host has a role from the plugin `{plugin}`, so its daemons run only if a step starts them',
    hint: "Assign one of the plugin's roles to a host, as in `roles: [{role}]`.",
  },
  'cluster/added-voter': {
    message: '`{host}` runs a voting `{role}`, because no host in this cluster has `roles`',
    hint: 'To make it a client, extend a built-in cluster (`quorate/zookeeper`), assign roles (`roles: [{role}]` on each server), or import your files (`conf: ./etc`).',
  },
  'cluster/roles-replaced': {
    message: '`roles` replaces the earlier list, which removes {roles} from {hosts}',
    hint: 'Use `add-roles` to keep them. If you meant to remove them, turn this warning off under `without`.',
  },
  'cluster/default-dropped': {
    message: '`{role}` no longer runs on {hosts}, where it ran only because no host had roles',
    hint: 'Give these hosts the role `{role}` to keep it.',
  },
  'cluster/nearest-release': {
    message:
      '{product} {version} is simulated as {nearest}, with the differences known for its own version',
    hint: 'Other defaults and behaviour may differ too. The modelled releases are {lines}.',
  },
  'conf/not-in-release': {
    message: '`{key}` does not exist in this release, and has no effect',
    hint: 'Remove the property, or set your release under `software:`.',
  },
  'conf/unit-not-in-release': {
    message: '`{key}` takes no unit in this release, so a program that reads `{value}` fails',
    hint: "Write a plain number in the property's default unit, or set your release under `software:`.",
  },
  'conf/misread-value': {
    message: 'the real software reads `{key}={text}` as `{meaning}`',
    hint: 'To change the setting, use the opposite of `{meaning}`, in lowercase.',
  },
  'conf/deprecated': {
    message: '{old} is deprecated. Instead, use {current}',
    hint: 'Use the new name. Both names set the same value.',
  },
  'conf/not-modelled': {
    message: '`{key}` is not simulated and has no effect',
    hint: 'Keep it if the real cluster needs it.',
  },
  'conf/unknown-key': {
    message: '`{key}` is not a known property of `{name}` and has no effect',
    hint: 'Check the spelling, or remove the property.',
  },
  'conf/wrong-file': {
    message: '`{key}` has no effect in `{name}`: only {readers} would read it, from `{own}`',
    hint: 'Move the property to that file, or remove it.',
  },
  'conf/unknown-class': {
    message: '`{key}` names the class `{name}`, which does not exist',
    hint: 'Correct the name. A program that loads the class will fail.',
  },
  'conf/final': {
    message: '{name}:an attempt to override final parameter: {key};  Ignoring.',
    hint: 'Change the value where it is marked `final`, or remove it here.',
  },
  'conf/several-values': {
    message:
      '`{key}` has {count} `<value>` elements, and Hadoop reads only the last that is not empty',
    hint: 'Keep one `<value>`. If the property takes a list, put all items in it.',
  },
  'conf/unknown-file': {
    message: '`{name}` is not a configuration file of any loaded plugin',
    hint: 'The file is ignored.',
  },
  'conf/unreadable-folder': {
    message: '`{path}` cannot be read: {why}',
    hint: 'If it contains configuration files, the hosts will not receive them. Fix it, or remove it.',
  },
  'schema/mismatch': {
    message: 'editors will flag this, because the schema says that {field} {why}',
    hint: "Correct it. If your plugin defines this keyword, run `quorate schema --out schemas` and point the file's first line at the generated schema.",
  },
  'run/unknown-command': {
    message: 'no loaded plugin provides the command `{command}`',
    hint: 'Check the spelling.',
  },
  'check/held-before-fault': {
    message:
      'the check was already true before the fault or command and never became false, so `within` proves nothing',
    hint: "Check something that the fault makes false, such as `{ count: leader Role, except: old, is: 1 }`. If it must stay true, replace `within` with a `for` that is longer than the cluster's timeouts.",
  },
  'check/too-soon': {
    message:
      'the check was true before the fault, and runs before the cluster could have detected the fault',
    hint: "Add `for`, with a duration longer than the cluster's timeouts.",
  },
  'check/false-later': {
    message:
      'the check ran too soon after the fault. In a replay that waited at this point, it became false after {time}: {saw}',
    hint: 'To see why, {edit}.',
  },
  'check/did-not-last': {
    message: 'the check passed, but was no longer true {time} later: {saw}',
    hint: 'To see why, {edit}.',
  },
  'check/brief-outage': {
    message:
      'the check came only {time} after the fault, and a later step ended the outage, so it shows nothing about a longer one',
    hint: 'Put a `wait` before the check that is as long as the outage to be survived.',
  },
  'check/result-changed': {
    message:
      'the command gave the expected result, but no longer did when it was repeated {time} later: {saw}',
    hint: 'To see why, repeat the step after a `wait` of that length. If the change is intended, end the timeline with a step that expects it.',
  },
  'check/not-verified': {
    message: 'it could not be confirmed: {why}',
    hint: "Fix the cause, or turn this note off in the cluster's `without`.",
  },
  'check/known-bug': {
    message: '{bug}',
    hint: "Avoid the bug, select a release that fixes it under `software`, or turn this note off in the cluster's `without`.",
  },
  'check/unconfirmed-release': {
    message:
      'the simulation of {releases} was never compared with the real software, which may fail where this run passes',
    hint: 'Check the scenario with `quorate compare`. To accept the risk, add `accepted-releases: [{entries}]` to the cluster.',
  },
  'check/held-only-at-first': {
    message: 'the check was true when `since` opened the window, but not after this step started',
    hint: 'Point `since` at a step after which the check is false, or omit it.',
  },
  'check/serving-unconfirmed': {
    message: 'no client confirmed it for the whole period: {why}',
    hint: "Add a command or a workload that writes, and turn this note off in the cluster's `without`.",
  },
  'check/member-traffic': {
    message:
      'it does not affect traffic between real processes, so the one on {host} still reaches the others',
    hint: 'Add `network: { isolated: true }` to the cluster. If only ZooKeeper traffic matters, write `between: [{host}, each QuorumPeerMain]`.',
  },
  'check/member-exited': {
    message: '{role} on {host} exited with status {status}, although no step had stopped it',
    hint: 'Read its output with `--keep-logs`. An exit that a check expects, as with `is: gone`, does not fail a strict run.',
  },
  'check/real-disk': {
    message: 'the real process on {host} {outcome}',
    hint: '{fix}',
  },
  'check/data-outside-disk': {
    message:
      'a real process on {host} has written {file} in its scratch directory, where a power failure loses nothing',
    hint: "If the file holds the service's data, move it to the data directory.",
  },
  'check/unsupported-disk-call': {
    message:
      'a process on {host} called {call}, which an isolated disk does not support, so a failure of this run may not be the fault of the service',
    hint: 'Configure the service to do without the call, or remove `isolated` from `disk`.',
  },
  'check/delay-dropped-packets': {
    message:
      '`delay` dropped {count} of the packets, because they arrived faster than it could queue them',
    hint: 'Send less at once, or limit the delay with `ports`. If `net.core.rmem_max` is below 8388608, raise it with `sysctl`.',
  },
  'check/machine-too-slow': {
    message: 'this machine stalled for at least {lag}, which may have changed the verdict',
    hint: 'Repeat the run. `--retry-stalled N` does that up to N times.',
  },
  'check/old-line': {
    message:
      'the log already contained a matching line when the window opened, so `then` did not wait for a new one',
    hint: 'Check an `event` or a state in `then`. Events count only from the start of each window.',
  },
  'check/deposed-leader': {
    message: 'it counts the {role} on {hosts}, which is paused or cannot reach its quorum',
    hint: 'Write `except: old` to count the others, or `{ cluster: led }` for a working leader.',
  },
  'check/some-hosts': {
    message: 'the check requires all of its hosts at once, but was true only on {hosts}',
    hint: 'Write `any-host: {selector}` if one host is enough.',
  },
  'check/unknown': {
    message: 'the check could not be evaluated for {time}',
    hint: "If the gap matters, check something that can be observed during the fault, such as an event. Otherwise keep checking until the cluster has recovered, or turn this note off in the cluster's `without`.",
  },
  'check/never-triggered': {
    message: '`when` never became true, so `then` was not checked',
    hint: 'Add the fault that makes `when` true, or correct `when`.',
  },
  'check/fault-never-fired': {
    message:
      '`heal` ended the fault `{fault}` before it fired: its trigger ({trigger}) had not occurred',
    hint: 'Correct its trigger, or wait for it before `heal`. If it need not fire, add `if possible: true`.',
  },
  'check/finding-diverged': {
    message:
      'this step of a saved finding had no effect, so the run did not reproduce the faults that exposed the bug',
    hint: 'That is expected if your fix removed the call or state that the step needs. Otherwise update the step, or explore again.',
  },
  'check/cannot-match': {
    message: '`{field}: {value}` can never match',
    hint: 'Use a value that this field can have.',
  },
  'check/matches-everything': {
    message: 'this matcher accepts everything',
    hint: 'Specify the expected value, or omit the matcher.',
  },
  'check/job-failed': {
    message: '{application} is `FINISHED`, but its final status is `{status}`',
    hint: 'Write `status: SUCCEEDED` or `status: FAILED`. `is` tests only the state.',
  },
  'check/no-operations': {
    message: '`{measure}` is 0 only because `{workload}` performed no relevant operations',
    hint: 'Give the workload time to work, and add `{ measure: {workload}.acknowledged, is: at least 1 }`.',
  },
  'check/only-reads': {
    message: '`{measure}` has counted only reads, so it does not show that `{workload}` can write',
    hint: 'Check `{workload}.acknowledged-writes` instead. If only reads are meant to work, turn this note off with the `without` of the check.',
  },
  'check/dead-client': {
    message: '`{workload}` was killed, so `{measure}` says nothing about the time after that',
    hint: 'Run the workload on a host that no fault hits, or check the metric before the client dies.',
  },
  'check/unknown-operations': {
    message: '`failed` excludes operations that got no response, and `{workload}` had {count}',
    hint: 'Check `{workload}.errors`, which counts both.',
  },
  'check/harm-refused': {
    message: '`{command}` is not modelled in this form, so the requested change does not happen',
    hint: 'Use {instead}.',
  },
  'check/skipped-member': {
    message: '`{selector}` skipped {hosts}, where no {role} was running',
    hint: 'Write `{members}` to include dead members, or `{running}` to skip them.',
  },
  'check/stopped-means-paused': {
    message:
      '`stopped` means paused, so it does not match the {program} that has exited on {hosts}',
    hint: 'Write `is: gone` for a process that has exited, or `is: paused` for one that is suspended.',
  },
  'check/script-incomplete': {
    message:
      'its script needs `{name}`, which the simulated host lacks, so the real script may behave differently',
    hint: "Provide it as a shell script on the host, or as a plugin command. If the result does not matter, turn this note off in the cluster's `without`.",
  },
  'check/host-list-misread': {
    message: '{path} may not be parsed as intended: {mistake}',
    hint: "Correct the list: Hadoop reports no error for it. If this is deliberate, turn this note off in the cluster's `without`.",
  },
  'check/harm-pending': {
    message: 'the run ends before this job takes effect: {harm}',
    hint: 'Run the command in the foreground, or wait for its effect before the last check. If the job is no longer needed, kill it.',
  },
  'check/job-running': {
    message: 'it is still running on {host} when the run ends, so no check sees what it does later',
    hint: 'Wait for it, or kill it. Strict mode tests whether it would do harm.',
  },
  'check/job-not-scheduled': {
    message: 'simulated hosts do not have `{name}`, so its job never runs',
    hint: 'Use a background job, such as `(sleep 60; reboot) &`, or a step with `at`.',
  },
  'check/overwritten-variable': {
    message:
      'a parallel branch sets the shell variable `{name}` on {host}, and reads it after another branch has overwritten it',
    hint: 'Branches share the shell. Keep a private value in a capture, or use it within one command. Initialize a shared flag before the branches begin.',
  },
  'check/shutdown-never-began': {
    message: 'the run ends before {host} goes down',
    hint: 'Use `now` as its time, or let the checks wait until the host has gone down.',
  },
  'check/cached-address': {
    message:
      "it resolved {name} only from its JVM's DNS cache, so the result may depend on the uptime",
    hint: 'Try other cache ages with `--seeds 1..10 --uptime 1m..10m`.',
  },
  'check/nothing-torn': {
    message: '`torn` tore no write, because {why}',
    hint: 'Cut the power with `before: { call: fsync }`, after an append to a file that is not empty. The size of the record must not divide 512.',
  },
  'check/same-restart-times': {
    message:
      '{roles} took about as long to restart with every seed, so a wait that is too short may go unnoticed',
    hint: 'Set a range in the cluster definition: `{setting}`.',
  },
  'check/loss-excused': {
    message: 'it allows a data loss that the scenario causes on purpose: {why}',
    hint: 'Check that the data you need still exists.',
  },
  'check/nothing-to-check': {
    message: 'it had nothing to check: {why}',
    hint: 'Check the spelling, or add the step that could make it fail.',
  },
  'check/unknown-subject': {
    message: 'no {kind} `{name}` existed at any time in this run',
    hint: 'Check the spelling. If it is meant never to exist, say so under `without`.',
  },
  'check/counted-host': {
    message: 'it counted the host `{name}`, and would not have passed for the role of that name',
    hint: 'To count processes, write `each {name}`.',
  },
  'check/missing-dollar': {
    message: '`{written}` has no `$`, so it is treated as literal text',
    hint: 'Write `{meant}` for the value.',
  },
  'check/single-braces': {
    message: '`{written}` is not a placeholder, and the scenario sets no such variable or property',
    hint: 'Write `{meant}` for the value.',
  },
  'check/unused-matrix': {
    message: '`matrix.{name}` is never used, so all its values run the same test',
    hint: 'Write `{meant}` where the value is needed, or remove it from the matrix.',
  },
  'check/unused-param': {
    message: 'the parameter `{name}` is never used, so its value has no effect',
    hint: 'Write `{meant}` where the value is needed, or remove the parameter.',
  },
  'check/never-redundant': {
    message:
      'the check can never pass, because `{role}` is running and its plugin `{plugin}` does not declare `redundancy`',
    hint: 'Declare `redundancy` in the plugin, or use `cluster: whole` and your own checks.',
  },
  'check/some-processes': {
    message: 'the check requires all listed processes at once, but was true only for {processes}',
    hint: 'Write one check for each process.',
  },
  'check/undeclared-event': {
    message:
      'it emits the event `{event}`{place}, which is not declared, so no check or invariant sees it',
    hint: 'Declare it under `events`.',
  },
  'check/undeclared-field': {
    message:
      'it emits `{event}`{place} with the field `{field}`, which that event does not declare',
    hint: 'Declare the field in `t.event`, or remove it.',
  },
  'check/random-hosts': {
    message: 'the seed picks a single host for `{selector}`, so the other hosts are not checked',
    hint: 'Use `each` to check all of them, or bind the chosen host with `let`.',
  },
  'check/rest-without-fault': {
    message: 'no fault has named a host yet, so `rest` means all hosts',
    hint: 'Put the check after the fault, or name the hosts. `count` also takes `except: old`.',
  },
  'check/dirty-read': {
    message: 'clients read unacknowledged values that were later {values}',
    hint: "Make reads return only committed data. If the service may show writes that it later rolls back, add `dirty-reads` to the workload's `allow`.",
  },
  'check/workload-failed': {
    message: 'it exited with status {code} on {host} before finishing its work',
    hint: "Use `--trace` to see its errors. If it is expected to give up, turn this note off in the cluster's `without`.",
  },
  'check/unread-server': {
    message: 'the data on {server} was not verified, because its final read ended with: {why}',
    hint: "List a refusal under the read's `failed` (in a plugin, throw `RefusedError`), and an answer that means no data under `empty`. Heal partitions before the timeline ends.",
  },
  'check/write-without-server': {
    message: 'a write was acknowledged at {time}, while every server was dead or paused',
    hint: 'The clients are talking to something else, or take an error for a success. Check the address in each operation, and its `ok`.',
  },
  'check/dead-server-answered': {
    message: 'a request to {server} succeeded at {time}, while that server was dead or paused',
    hint: "Make each operation ask only the server that it is given, or the final reads may miss a replica. If the client is meant to fail over, put `check/dead-server-answered` under the cluster's `without`.",
  },
  'check/no-write-after-fault': {
    message:
      'no write was acknowledged after the last fault or heal at {time} ({attempts} tried), so the history does not show a recovery',
    hint: "Give the last step `as: back`, and add `{ expect: { measure: {workload}.acknowledged-writes, since: back, is: at least 5 }, within: 1m }`. If writes are not meant to resume, put `check/no-write-after-fault` under the cluster's `without`.",
  },
  'check/server-not-back': {
    message:
      '{server} answered reads before the faults and is running, but its final read ended with: {why}',
    hint: "Read its log. If it only needs more time, wait for it before the timeline ends. If it is meant to stop serving, put `check/server-not-back` under the cluster's `without`.",
  },
  'check/no-write-during-fault': {
    message:
      'no write was acknowledged after {time} ({attempts} tried), and a fault was never healed, so the history does not show a failover',
    hint: "If the service should survive that fault, give the last step `as: back`, and add `{ expect: { measure: {workload}.acknowledged-writes, since: back, is: at least 5 }, within: 1m }`. Otherwise, heal the fault, or put `check/no-write-during-fault` under the cluster's `without`.",
  },
  'check/unexplained-refusal': {
    message:
      '{server} is running, but may not have recovered, because its final read ended with: {why}',
    hint: 'Read its log. To tell a broken server from a follower that always refuses, let the clients read from every server before the first fault, and heal all faults.',
  },
  'check/shared-memory': {
    message:
      "all hosts and processes share `{name}`, so they can read each other's in-memory state",
    hint: 'Keep state in `main` or on `sys.disk`. In a test, load the plugin by path instead of passing it as an object.',
  },
  'check/unknown-option': {
    message: '`{call}` of the ZooKeeper client has no option `{option}`, and ignored it',
    hint: 'Remove it, or use one of these: {known}.',
  },
  'check/misplaced-option': {
    message:
      '`{call}` of the ZooKeeper client ignored `{option}`, which must be nested under `options`',
    hint: "Move it under that operation's `options` key.",
  },
  'check/one-seed': {
    message: 'its limits were not checked, because they require several seeds',
    hint: 'Run it with `quorate run --seeds 1..20`.',
  },
  'check/no-checks': {
    message: "nothing checks the outcome of the scenario's steps",
    hint: 'Add an `expect` after the fault, or `eventually`.',
  },
  'check/hidden-failure': {
    message: '`fails` also hides the failure of `{check}`',
    hint: 'Give the check that is known to fail a `name`, and put that name in `fails.by`.',
  },
  'check/goal-already-met': {
    message: 'this goal is met before the fix, so an empty answer would earn its points',
    hint: 'Check something that the trouble makes false. If the answer must not break it, write `keep` instead of `goal`.',
  },
} as const satisfies Record<string, ErrorEntry>;

export type WarningCode = keyof typeof WARNINGS;

/** The notes about checks, which one check can turn off with `without`. */
export const CHECK_NOTE_CODES = Object.keys(WARNINGS).filter((code) => code.startsWith('check/'));
