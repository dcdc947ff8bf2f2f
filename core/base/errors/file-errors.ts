/** Errors about files: finding them, YAML, clusters and plugins. */

import type { ErrorEntry } from './entry.ts';

export const FILE_ERRORS = {
  // --- reading files -------------------------------------------------------------------------
  'input/no-such-file': {
    message: 'there is no file or directory `{path}`',
    hint: 'Pass a scenario file, a directory of scenarios, or a glob such as `clusters/**/*.yaml`.',
  },
  'course/no-such-lesson': {
    message: 'the course lists the lesson `{path}`, but that file does not exist',
    hint: 'Write the path of a scenario, a cluster or an exercise, relative to the course file.',
  },
  'course/no-such-step': {
    message: '`{file}` has no step named `{name}`',
    hint: "Use the step's `name` exactly as it appears in that file.",
  },
  'input/nothing-matched': {
    message: 'no scenarios found in {paths}',
    hint: 'A scenario is a YAML file with a `timeline:`.',
  },
  'input/only-steps': {
    message: '`{path}` is a steps file and cannot run by itself',
    hint: 'Run a scenario that contains `use: {path}`.',
  },
  'input/unreadable': {
    message: '`{path}` cannot be read: {why}',
    hint: 'Check that it is readable, and is in UTF-8 or in the encoding that it declares.',
  },

  // --- YAML ----------------------------------------------------------------------------------
  'yaml/syntax': {
    message: 'invalid YAML: {why}',
    hint: 'Check the indentation, brackets and quotes near this position.',
  },
  'yaml/tab': {
    message: 'the indentation contains a tab',
    hint: 'Indent with spaces. YAML does not allow tabs in indentation.',
  },
  'yaml/special-space': {
    message:
      'this is a no-break space or another special space (U+{code}), which YAML reads as text',
    hint: 'Replace it with a plain space. Web pages and chat programs often insert these into copied text.',
  },
  'yaml/fence': {
    message: 'this line is a Markdown code fence, not YAML',
    hint: 'Remove the line, and any text outside the code block.',
  },
  'yaml/line-ends': {
    message: 'this file uses bare carriage returns (CR) as line endings',
    hint: 'Save the file with Unix (LF) or Windows (CRLF) line endings.',
  },
  'yaml/colon-in-text': {
    message: 'a string that contains `: ` must be quoted, or YAML reads it as a key and a value',
    hint: 'Put the string in single quotes, or in a block after `|`.',
  },
  'yaml/comparison': {
    message: '`>` starts a block of text in YAML, not a comparison',
    hint: 'Write comparisons in words: `at least 2`, `more than 3`, `at most 6s`, `less than 3`.',
  },
  'yaml/first-character': {
    message: 'an unquoted string cannot start with {character} in YAML',
    hint: 'Put the string in single quotes.',
  },
  'yaml/escape': {
    message: 'unknown escape sequence {escape} in a double-quoted string',
    hint: 'Use single quotes, where a backslash has no special meaning.',
  },
  'yaml/braces': {
    message: '`{{` starts a nested map in YAML',
    hint: 'Quote the whole string, as in `"${{ name }}"`. A name after `host:` needs no braces.',
  },
  'yaml/text-cut': {
    message: 'YAML reads ` #` as the start of a comment, so this string is truncated to `{rest}`',
    hint: 'Quote the whole string, or write it as a block after `|`.',
  },
  'yaml/duplicate-key': {
    message: 'duplicate key `{key}`, first used on line {line}',
    hint: 'Remove one of them.',
  },
  'yaml/bad-key': {
    message: 'a key must be a string, not {got}',
    hint: 'Write `key: value`.',
  },
  'yaml/tag': {
    message: '`!` starts a YAML tag, and tags are not supported',
    hint: 'Quote the string, or remove the tag. A single line under `conf` is a path, and every scalar is a string.',
  },
  'yaml/empty': {
    message: 'this value is empty',
    hint: "Add a value. For an empty string, write ''.",
  },
  'yaml/alias': {
    message: '{why}',
    hint: 'Define an anchor (`&name`) before its alias (`*name`). An anchor cannot contain its own alias.',
  },
  'yaml/documents': {
    message: 'the file contains a second YAML document',
    hint: 'A file contains one cluster or one scenario. Move the second document to its own file.',
  },

  // --- clusters --------------------------------------------------------------------------------
  'cluster/unknown-stage': {
    message: 'there is no stage `{name}`',
    hint: "Use a built-in stage, or define the stage under the cluster's `stages:`.",
  },
  'cluster/cyclic-stages': {
    message: 'circular stages: {chain}',
    hint: 'Change `from` in one of them.',
  },
  'cluster/forming-order': {
    message: 'the stage `{name}` forms a service, but does not build on `{other}`',
    hint: 'The stages in `formed-by` must follow `running` and each other. Chain them with `from`.',
  },
  'cluster/fixed-stage': {
    message: 'the stage `{name}` cannot have steps because every other stage starts from it',
    hint: 'Override `configured`, `formatted` or `running`, or use another name.',
  },
  'cluster/not-running': {
    message: '`uptime` needs a running cluster, but this scenario starts at the stage `{start}`',
    hint: 'Remove `uptime`, and add a `wait` step after the timeline has started the daemons.',
  },
  'cluster/not-found': {
    message: 'there is no cluster file `{path}`',
    hint: "The path is relative to this file's directory.",
  },
  'cluster/is-scenario': {
    message: '`{path}` is a scenario, not a cluster: it has a `timeline:`',
    hint: 'Use a cluster file, which has `hosts:` and no `timeline:`.',
  },
  'cluster/cyclic-extends': {
    message: 'this file extends itself: {chain}',
    hint: 'Remove one of the `extends:` keys.',
  },
  'cluster/source-and-extends': {
    message: 'a cluster can have `source` or `extends`, but not both',
    hint: 'Move `source` to the file that this one extends.',
  },
  'cluster/source-is-no-path': {
    message: '`source` must be the path of one file or directory',
    hint: 'For a running cluster, `quorate init --conf URL` saves a snapshot.',
  },
  'cluster/source-not-imported': {
    message: 'this source cannot be imported in a browser',
    hint: 'Open the project with `quorate ui`, which imports it first.',
  },
  'cluster/compose-is-no-path': {
    message: '`compose` must be the path of a file or directory, or a list of files',
    hint: 'Write `compose: ../compose.yaml`. What you add to a service goes under `services`.',
  },
  'cluster/compose-not-read': {
    message: 'a Compose project runs real processes, which is not possible here',
    hint: 'Run a scenario with `quorate run --allow-commands`.',
  },
  'cluster/nothing-to-settle': {
    message: '`{id}` is no key that the Compose file has and Quorate does not honour',
    hint: 'Delete it, or write it as `SERVICE.KEY`.',
  },
  'cluster/services-differ': {
    message: 'another service of the program `{program}` has a different `{key}`',
    hint: 'Write it once, so that it fits all of them.',
  },
  'cluster/host-not-in-source': {
    message: 'the source has no host `{host}`',
    hint: 'Delete the entry. To add a host, list its `daemons`.',
  },
  'cluster/no-runtime': {
    message: '`programs` needs the plugin `node`',
    hint: "Add it to the cluster's plugins: `plugins: [zookeeper, node]`.",
  },
  'cluster/no-script': {
    message: 'there is no script `{path}`',
    hint: "Use the path of an existing file. The path is relative to this file's directory.",
  },
  'cluster/not-javascript': {
    message:
      '`{path}` is not JavaScript or TypeScript, the only languages that run on simulated hosts',
    hint: 'Use `command` instead of `script` to run a program in another language as a real process. See docs/services.md.',
  },
  'cluster/script-or-command': {
    message: 'program `{name}` needs either `script` or `command`',
    hint: 'Use `script` for a simulated Node program, or `command` or `image` for a real process. Only a real process takes `files`.',
  },
  'cluster/http-without-port': {
    message:
      '`http` is forwarded to the port in the placeholder `port`, but the program never receives it',
    hint: 'Pass that placeholder in `command`, `args`, `env` or `files`, and listen there. `http` itself is the port on the simulated host, such as 8080.',
  },
  'cluster/needs-shell': {
    message: 'a command in an image runs without a shell, so nothing would interpret `{text}`',
    hint: "Put it in single quotes to pass it on as it is, or write `sh -c '…'` if the image has a shell.",
  },
  'cluster/no-such-source': {
    message: '`{key}` names `{path}`, which does not exist',
    hint: 'The path is relative to this file, and cannot contain placeholders.',
  },
  'cluster/image-without-isolation': {
    message: 'a program from an image needs an isolated network',
    hint: 'Remove `isolated: false` from `network`.',
  },
  'cluster/no-such-cwd': {
    message: '`{path}` is not a directory',
    hint: '`cwd` is relative to this file, and cannot contain placeholders.',
  },
  'cluster/file-outside-dir': {
    message: '`{path}` is outside the scratch directory',
    hint: 'Use a relative path without `..`.',
  },
  'cluster/real-host-fault': {
    message:
      "the fault `{fault}` cannot affect the real process on {host}, which uses your machine's disk and clock",
    hint: 'For a `disk` fault, remove `isolated: false` from `disk`. Inject a `clock` fault on a host whose roles are all simulated.',
  },
  'cluster/real-disk-directory': {
    message:
      '`dir` names a simulated directory, so the fault cannot affect the real process on {host}',
    hint: 'Remove `dir`. The fault then affects the whole data directory of the host.',
  },
  'cluster/unseen-call': {
    message: 'the `{call}` calls of a real process are not seen, so they cannot trigger a fault',
    hint: 'Use `write`, `fsync`, `rename` or `unlink`, or an event such as `node/printed`.',
  },
  'cluster/call-without-disk': {
    message: 'the `{call}` calls of a real process are seen only on an isolated disk',
    hint: 'Set `disk: { isolated: true }` in the cluster.',
  },
  'cluster/path-outside-disk': {
    message: '`{path}` is not a path within the data directory, outside which no call is seen',
    hint: "Give the file's name or the end of its path, such as `wal/*.log`.",
  },
  'cluster/path-of-simulated-call': {
    message: '`path` cannot select among the `{call}` calls of a simulated process',
    hint: 'Remove `path`, and select the call with `nth`.',
  },
  'cluster/member-traffic': {
    message:
      'the fault `{fault}` would affect only traffic between real processes, which does not pass through Quorate',
    hint: 'Remove `isolated: false` from `network`. See docs/services.md.',
  },
  'cluster/service-disk-option': {
    message: '`{key}` applies only to the isolated disks of a real service',
    hint: 'If a program has a `command`, remove `isolated: false` from `disk`. Otherwise remove the key.',
  },
  'cluster/simulated-link-option': {
    message: '`{key}` would not apply to the real traffic of an isolated network',
    hint: 'Remove it, and inject the fault `delay` to slow down a link. If only simulated traffic matters, add `isolated: false` instead.',
  },
  'cluster/unknown-model': {
    message: 'there is no model `{name}`',
    hint: 'Use {builtIn}, or the path of a script.',
  },
  'cluster/bad-operation': {
    message: 'the operation `{name}` needs either a request or a command',
    hint: 'Write `http: GET /path`, or `run: Client get` without `body` and `headers`.',
  },
  'cluster/no-http-port': {
    message: 'the operation `{name}` is a request, but the program has no port',
    hint: "Add `http: 8080` to the program, or name the workload's `adapter`.",
  },
  'cluster/adapter-as-role': {
    message: '`{name}` is an adapter, so it cannot be the role of a host',
    hint: 'Remove it here. The workload starts it on each client host.',
  },
  'cluster/field-not-sent': {
    message: 'the operation `{name}` does not send `{field}`',
    hint: 'Put it in the path, the body, a header or the command.',
  },
  'cluster/model-without-keys': {
    message: 'the operation `{name}` sends a key, but its model has none',
    hint: 'Write a fixed name in its place, or use the model `key-value`.',
  },
  'cluster/second-workload': {
    message: 'only one program in a cluster can have a `workload`',
    hint: 'Use a separate cluster file for each service, with `extends`.',
  },
  'cluster/undeclared': {
    message: '`{name}` is not {what}',
    hint: 'Declare it, or remove it here.',
  },
  'cluster/no-hosts': {
    message: 'the cluster has no hosts',
    hint: 'Add them: `hosts: { m1: {}, m2: {}, m3: {} }`.',
  },
  'cluster/too-many-hosts': {
    message: 'these hosts take the cluster over the limit of {limit}',
    hint: 'Use fewer hosts. A few workers of each kind and rack are usually representative.',
  },
  'cluster/too-many-servers': {
    message: 'the ensemble has {count} servers, but the limit is {limit}',
    hint: 'List fewer servers. Most ensembles have 3 or 5.',
  },
  'cluster/file-not-placed': {
    message: '`{path}` cannot be created on {host}: {why}',
    hint: 'Correct the path in the cluster. None of its parent directories may be a file.',
  },
  'cluster/bad-address': {
    message: '`{text}` is not a valid IPv4 address for a host',
    hint: 'Use an address such as `192.168.0.2`, or remove `ip`.',
  },
  'cluster/bad-range': {
    message: '`{text}` is not a range of hosts',
    hint: 'Write `"w[1:20]"`, with the lower bound first. `[01:20]`, `[a:f]` and `[1:19:2]` (with a step) also work.',
  },
  'cluster/range-addresses': {
    message: 'this range has {count} hosts, so `ip` needs the same number of addresses',
    hint: 'Write a range, such as `ip: "10.0.0.[1:{count}]"`, or omit `ip`.',
  },
  'cluster/no-such-host': {
    message: '`{word}` changes a host, but no earlier entry or extended cluster has `{host}`',
    hint: 'Check the name. To add a new host, use `roles`.',
  },
  'cluster/rack-in-two-sites': {
    message: 'the rack `{rack}` is in two sites, `{other}` and `{site}`',
    hint: 'Give each rack a unique name, such as `/{site}{rack}`.',
  },
  'cluster/no-sites': {
    message: '`{key}` needs hosts in at least two sites',
    hint: 'Assign each host to a site, as in `site: east`.',
  },
  'cluster/site-latency': {
    message: 'the latency between sites is lower than `latency`',
    hint: 'Set `latency` to the latency within a site, which must be the lowest.',
  },
  'cluster/same-address': {
    message: '`{host}` and `{other}` have the same address {address}',
    hint: 'Give each host its own address, or remove the addresses.',
  },
  'cluster/claim-denied': {
    message: 'the cluster file says that `{role}` runs on {host}, but the configuration does not',
    hint: 'Change the role or the configuration.',
  },
  'cluster/key-drops-daemon': {
    message:
      'with this `{name}`, `{role}` does not run on {hosts}, although `roles` lists it there',
    hint: 'Change or remove `{name}`, or write the `roles` of {hosts} without `{role}`.',
  },
  'cluster/key-adds-daemon': {
    message:
      'with this `{name}`, `{role}` runs on {hosts}, although `roles` does not list it there',
    hint: 'Change or remove `{name}`, or add `{role}` to the `roles` of {hosts}.',
  },
  'cluster/key-against-roles': {
    message: '`{key}` conflicts with `roles`, which puts `{role}` on {hosts}',
    hint: 'Change the roles or the property. If you remove the property, it is derived from the roles.',
  },
  'cluster/role-twice': {
    message:
      "`{role}` is listed twice for {host}, but a host's configuration can describe only one",
    hint: 'Give each `{role}` its own host, or start the others in steps, with their own files.',
  },
  'cluster/role-needed': {
    message: 'this needs another daemon, `{role}`: {why}',
    hint: 'Add `{role}` to `roles`.',
  },
  'cluster/role-needed-here': {
    message: 'this needs `{role}` on {host}: {why}',
    hint: 'Add `{role}` to the `roles` of {host}.',
  },
  'cluster/unknown-conf': {
    message: 'no loaded plugin defines the configuration file `{name}`',
    hint: 'Load the plugin that defines it. For any other file, use its absolute path.',
  },
  'cluster/no-conf': {
    message: 'the cluster has no configuration file `{name}`',
    hint: 'Add it to the cluster: `conf: { {name}: … }`.',
  },
  'cluster/conf-not-found': {
    message: 'there is no file `{path}` for `{name}`',
    hint: "A single line is a path relative to this file's directory. Write file contents as a block (`|`).",
  },
  'cluster/conf-shape': {
    message: '`{name}` cannot be {got}',
    hint: 'Write {wanted}.',
  },
  'cluster/conf-value': {
    message: '`{name}`: {why}',
    hint: 'Correct the value. To test an invalid file, create it with a `write` step.',
  },

  'cluster/misspelt': {
    message: '`{name}` is probably misspelt; {suggestion}',
    hint: 'Correct it. If you mean this spelling, add `without: { warning: {warning}, because: … }` to the cluster.',
  },

  'cluster/conf-folder': {
    message: 'the directory `{path}` contains no configuration file for any loaded plugin',
    hint: 'Use a directory such as `etc/hadoop`, or a map of file names.',
  },
  'cluster/conf-twice': {
    message:
      'the directory `{folder}` contains two different `{name}` files: `{first}` and `{other}`',
    hint: 'Keep one of the files, or list the files in a map.',
  },
  'cluster/unknown-product': {
    message: 'no loaded plugin provides the product `{name}`',
    hint: "This cluster's products are {products}.",
  },
  'cluster/java-too-old': {
    message: '{product} {version} needs Java {minimum} or later, and does not start on Java {java}',
    hint: 'Specify a newer Java version or an older release. If your products use different Java versions, omit `java`.',
  },
  'cluster/bad-version': {
    message: 'this is not a valid version of `{name}`',
    hint: 'Use a version with two or three parts, such as `{example}`.',
  },
  'cluster/unknown-warning': {
    message: 'there is no warning `{name}`',
    hint: 'Use the code that is printed after the warning.',
  },
  'cluster/bad-xml': {
    message: '`{name}` is not valid XML: {why}',
    hint: 'Correct the file. To test an invalid file, create it with a `write` step.',
  },
  'cluster/xml-include': {
    message: '`{name}` includes `{path}`, which is not in its directory',
    hint: 'Put the file there, or copy its properties.',
  },
} as const satisfies Record<string, ErrorEntry>;
