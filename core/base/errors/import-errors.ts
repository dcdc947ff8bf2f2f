/** Errors in the sources of `quorate init --conf` and `quorate assess`. */

import type { ErrorEntry } from './entry.ts';

export const IMPORT_ERRORS = {
  'import/no-such-path': {
    message: 'there is no file or directory `{path}`',
    hint: "Pass your cluster's configuration directory.",
  },
  'import/bad-url': {
    message: '`{url}` is not a daemon URL',
    hint: 'Write `http://HOST:PORT`, `https://HOST:PORT` or `zk://HOST:PORT`. In a password, write `#`, `/` and `?` as `%23`, `%2F` and `%3F`.',
  },
  'import/one-source': {
    message: '`{path}` cannot be combined with another source',
    hint: 'Pass one file or directory, or only URLs.',
  },
  'import/bad-connect-to': {
    message: '`{text}` is not a valid value for `--connect-to`',
    hint: 'Write `HOST:PORT:OTHER-HOST:OTHER-PORT`, as in `nn1:9870:localhost:19870`. Each part may be empty.',
  },
  'import/no-answer': {
    message: '{url} {why}',
    hint: 'Provide {supply}. Alternatively, save its pages on a machine that can reach it, and pass the directory `pages`:\n{commands}',
  },
  'import/too-many-files': {
    message: 'the directory `{path}` has more than {most} files',
    hint: 'Pass the directory that contains the configuration files, or copy them into a new directory.',
  },
  'import/too-many-hosts': {
    message: '`{name}` has {count} hosts, but at most {most} can be imported',
    hint: 'Copy the file, reduce the number of hosts, and import the copy.',
  },
  'import/archive': {
    message: '`{path}` is an archive',
    hint: 'Unpack it, and pass the directory.',
  },
  'import/chart-not-rendered': {
    message: '`{path}` is a Helm chart that has not been rendered',
    hint: 'Run `helm template {chart} > rendered.yaml` with your values, and pass `rendered.yaml`.',
  },
  'import/bad-variable': {
    message: 'this `${` does not start a valid Compose variable',
    hint: 'Write `$${` if the text is meant for the container.',
  },
  'import/missing-file': {
    message: '`{field}` refers to `{path}`, which does not exist',
    hint: 'Add the missing file, or import a copy of this file without the field.',
  },
  'import/remote-file': {
    message: '`{field}` refers to the remote file `{path}`, but the import does not download files',
    hint: 'Run `docker compose config > flat.yml`, and pass `flat.yml`.',
  },
  'import/external-file': {
    message: '`{field}` refers to `{path}`, which is outside the project',
    hint: 'Copy its files into the project, and mount them under `volumes` in a copy of this file.',
  },
  'import/no-compose-file': {
    message: '`{path}` defines no Compose service that keeps running',
    hint: 'Pass a Compose file, or the directory in which you run `docker compose up`.',
  },
  'import/no-image': {
    message: 'the service `{name}` has neither `image` nor `build`',
    hint: 'If another file completes it, run `docker compose config > flat.yml`, and pass `flat.yml`.',
  },
  'import/unknown-dependency': {
    message: 'this service depends on `{name}`, which the project does not start',
    hint: 'Add that service or enable its profile, or remove the dependency.',
  },
  'import/dependency-cycle': {
    message: 'the service `{name}` can never start, because its dependencies form a cycle',
    hint: 'Remove one of them from `depends_on`.',
  },
  'import/bad-value': {
    message: 'Compose needs {wanted} here',
    hint: 'Correct the value. `docker compose config` checks the whole file.',
  },
  'import/unconvertible': {
    message: 'cannot honour `{field}`: it {why}',
    hint: 'Override it in a second Compose file, or leave the service out: write `{name}: removed` under `services` in the cluster file.',
  },
  'import/unreadable-mount': {
    message: 'cannot read `{path}`, with which the service would start',
    hint: 'If it holds the data of an earlier run, start without them: add `{target}` to the `volumes` of `{name}`, under `services` in the cluster file.',
  },
  'import/unknown-field': {
    message: 'unknown field `{field}` in a service',
    hint: 'If it does not affect hosts, files or variables, import a copy of this file without it.',
  },
  'import/unsupported-field': {
    message: '`{field}` {why}, which the import does not support',
    hint: 'Import a copy of this file without it, or pass a directory with the configuration files of the running cluster.',
  },
  'import/no-network': {
    message: 'the files of `{name}` refer to `{other}`, but the two do not share a network',
    hint: 'Add a shared network under `networks`. In the simulation, all hosts can reach each other.',
  },
  'import/missing-config-map': {
    message: 'the manifests have no ConfigMap `{name}` in the namespace of this pod',
    hint: 'Add it: `kubectl get cm {name} -o yaml`. If it is generated from files, copy them next to the manifests.',
  },
  'import/kustomization': {
    message: '`{field}` changes the manifests, but the import does not run Kustomize',
    hint: 'Run `kubectl kustomize {folder} > rendered.yaml`, and pass `rendered.yaml`.',
  },
  'import/operator': {
    message:
      'the pods and files of a `{kind}` are created by an operator, which the import cannot run',
    hint: 'Run `kubectl get cm,sts,deploy,ds,svc -o yaml > all.yaml` in its namespace, and pass `all.yaml`.',
  },
  'import/unknown-nodes': {
    message:
      'containers use the host network, and the source does not say which of them run on {names}',
    hint: 'In a copy, set the `hostname` of each service or the `nodeName` of each pod. Or pass a directory with only the configuration files.',
  },
  'import/only-templates': {
    message: '`{path}` contains only templates, such as `{template}`',
    hint: 'Render them, and pass their directory. Or pass the URL of the running cluster, such as `zk://HOST:2181`.',
  },
  'import/placeholder': {
    message: '`{placeholder}` is a placeholder in a template, and its value is unknown',
    hint: 'Pass the URL of the running cluster, or a directory with only `{file}` and the other configuration files of running hosts.',
  },
  'import/nothing-to-play': {
    message: '`{path}` does not describe a cluster that Quorate can simulate',
    hint: '{why}',
  },
  'import/syntax': {
    message: 'this file cannot be read: {why}',
    hint: 'Correct it. If it is a template, pass the rendered file.',
  },
  'import/unknown-group': {
    message: 'the blueprint has no host group `{group}`',
    hint: 'Use one of its `host_groups`.',
  },
  'import/unknown-service': {
    message: 'there is no service `{name}` that this one can extend',
    hint: 'Use another service, and set `file` if it is defined in another file.',
  },
  'import/unset-variable': {
    message: 'the variable `{name}` must have a value',
    hint: "Set it in the file `.env` next to the Compose file. Your shell's environment variables are not read.",
  },
} as const satisfies Readonly<Record<string, ErrorEntry>>;
