/** Errors about clusters that are served to real clients. */

import type { ErrorEntry } from './entry.ts';

export const SERVE_ERRORS = {
  'serve/no-client-port': {
    message: 'no host of `{file}` has a client port',
    hint: 'Serve a cluster whose hosts have a `zoo.cfg` with `clientPort`, or daemons with web pages and `--web`.',
  },
  'serve/port-in-use': {
    message: 'cannot open port {port} for {what}: the port is already in use',
    hint: 'Use another port, or no port to let Quorate choose a free one.',
  },
  'serve/port-refused': {
    message: 'cannot open port {port} for {what}: {why}',
    hint: 'Use a port above 1023, or no port to let Quorate choose a free one.',
  },
  'serve/cannot-publish': {
    message: 'cannot publish `{name}` on port {port}: {why}',
    hint: 'Move it to another port, as with `--forward {name}=15000`, or to any free one with `--forward {name}=0`.',
  },
  'serve/too-many-ports': {
    message: 'the cluster publishes {count} ports, but at most {limit} are supported',
    hint: 'Shorten the ranges under `ports`, for example with `!override` in a second Compose file.',
  },
  'serve/outside-taken': {
    message: 'the host `{host}` has a role, but `serve` needs that name for your own machine',
    hint: 'Rename the host or its service.',
  },
  'serve/no-udp': {
    message: 'cannot forward `{name}`: only a real member in an isolated network can receive UDP',
    hint: 'Leave out `/udp`, or name the host of such a member.',
  },
  'serve/only-simulated': {
    message: 'this cluster has no real members',
    hint: 'A simulated daemon writes its log to a file on its host. Read that with a `run` step.',
  },
  'serve/no-member': {
    message: 'no real member is running on `{host}`',
    hint: '`:roles` shows what runs where, and `:heal daemons` starts the members that are down.',
  },
  'serve/cannot-execute': {
    message: 'cannot run a program on `{host}`: {why}',
    hint: 'The shell and the cluster must run as the same user, and see the same temporary directory.',
  },
  'serve/cannot-run': {
    message: 'cannot run `{program}`: {why}',
    hint: 'The words after `--` are a program and its arguments. For a shell command, write `-- sh -c "…"`.',
  },
  'serve/bad-port': {
    message: '`{text}` is not a valid port',
    hint: 'Use `m1=2181`, or `2181` for the first host and the next ports for the others. For `--forward` and `--neighbour`, use `m1:3888=23888`.',
  },
  'serve/bad-key-store': {
    message: 'cannot use the key store `{path}`: {why}',
    hint: 'Use a file in PEM, PKCS#12 or JKS, and its password. `keytool -importkeystore` converts old ones.',
  },
  'serve/bad-token': {
    message: '`{text}` is not a valid token',
    hint: 'Use printable ASCII characters without spaces. `openssl rand -hex 16` prints a good token.',
  },
  'serve/no-such-host': {
    message: 'there is no host `{host}` with a client port',
    hint: 'Available hosts: {hosts}.',
  },
  'serve/no-client-host': {
    message: 'there is no host `{host}` on which to place a client',
    hint: 'Use one of {hosts}, or add `{host}` to the `hosts` of the cluster. It needs no roles.',
  },
  'serve/unknown-host': {
    message: 'there is no host `{host}`',
    hint: 'Available hosts: {hosts}.',
  },
  'serve/bad-neighbour': {
    message: '`{name}` is not a valid name for a neighbour',
    hint: 'Use a name that no host has, or a loopback address other than 127.0.0.1.',
  },
  'serve/other-cluster': {
    message: 'the scenario `{timeline}` uses a different cluster from `{file}`',
    hint: 'Run `quorate serve` with the scenario file or its cluster file.',
  },
  'serve/no-timeline': {
    message: '`{file}` has no timeline',
    hint: 'Use a scenario, which is a file with `timeline:`.',
  },
  'serve/foreign-host': {
    message: 'the request is for the host `{host}`, but this endpoint accepts only `{own}`',
    hint: 'Use the address that `quorate serve` printed.',
  },
  'serve/foreign-origin': {
    message: 'requests from web pages of {origin} are not allowed',
    hint: 'Send the request from a program such as `curl`, or from a test.',
  },
  'serve/no-token': {
    message: 'the request does not have the token of the control endpoint',
    hint: 'Use the whole URL that `serve` prints. With `--token`, send `Authorization: Bearer <token>`.',
  },
  'serve/no-such-path': {
    message: 'there is no path `{path}`',
    hint: 'The paths are {paths}.',
  },
  'serve/no-such-method': {
    message: '`{path}` supports {allowed}, not {method}',
    hint: '`GET /` lists all requests.',
  },
  'serve/bad-type': {
    message:
      'the content type of a step must be `application/json` or `application/yaml`, not `{type}`',
    hint: 'Set the header, as in `curl -H "content-type: application/yaml" --data-binary @step.yaml`.',
  },
  'serve/too-large': {
    message: 'the request is larger than {limit} bytes',
    hint: 'Send the steps in several requests.',
  },
  'serve/bad-text': {
    message: 'the request cannot be read: {why}',
    hint: 'Send the step as UTF-8 without compression.',
  },
  'serve/bad-query': {
    message: '`{name}={text}` is not valid: {why}',
    hint: '`GET /` lists all requests.',
  },
  'serve/wrong-step': {
    message: 'the step is not valid: {why}',
    hint: 'Write the step as in a timeline. See `docs/reference/language.md`.',
  },
  'serve/step-failed': {
    message: '`{step}` failed: {why}',
    hint: 'Compare the expected and the actual result. Add `within` to an expectation to wait for it.',
  },
  'serve/not-lasting': {
    message: '`{asked}` did not start a fault that can be healed',
    hint: 'Use the selector that started the fault, or call `heal` of its result.',
  },
  'serve/not-reached': {
    message: 'no served cluster answers at {url}: {why}',
    hint: 'Use the control address that `quorate serve` printed.',
  },
  'serve/refused': {
    message: 'the served cluster refused the request: {why}',
    hint: '{hint}',
  },
  'serve/ended': {
    message: 'the cluster is no longer served: {why}',
    hint: 'Start it again.',
  },
  'serve/plugin-moved': {
    message: 'the recording `{recording}` needs the plugin `{plugin}`, which was not found',
    hint: 'Replay it in the project that has the plugin, or put the plugin next to the recording.',
  },
  'serve/no-recording': {
    message: '`{path}` is not a recording of a served cluster: {why}',
    hint: 'Use a file that `quorate serve --record` wrote.',
  },
  'serve/not-as-recorded': {
    message: 'the replay differs from the recording: its trace is {played} instead of {recorded}',
    hint: 'Check whether a plugin has changed since then or has module-level state.',
    exit: 3,
  },
} as const satisfies Record<string, ErrorEntry>;
