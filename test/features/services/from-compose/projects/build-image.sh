#!/bin/bash
# Builds an image from installed programs, without an engine, a registry or root: build-image.sh NAME ARCHIVE [TAG]
# Each is laid out like the official image of that name, and has an entrypoint that behaves alike.
# Debian packages: etcd-server and etcd-client, redis-server, postgresql, or nats-server.
set -euo pipefail
name=$1 archive=$(realpath -m "$2") here=$(cd "$(dirname "$0")" && pwd)
build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
cd "$build"

mkdir -p base/{usr/{bin,lib,lib64,local/bin},etc,run,var} data
mkdir -m 1777 base/tmp
for directory in bin lib lib64; do ln -s "usr/$directory" "base/$directory"; done
ln -s /run base/var/run
printf 'root:x:0:0::/root:/bin/sh\n%s:x:999:999::/home/%s:/bin/sh\n' "$name" "$name" >base/etc/passwd
printf 'root:x:0:\n%s:x:999:\n' "$name" >base/etc/group

add_libraries() {
  local library path
  for library in $(ldd "$@" 2>/dev/null | grep -o '/[^ ]* ' | sort -u); do
    path=${library#/usr}
    # The image has no ld.so.cache, so a library from elsewhere, such as /opt, goes where the loader always looks.
    [[ $path == /lib* ]] || path=/lib/${library##*/}
    install -D "$library" "base/usr$path"
  done
}

# add DIRECTORY PROGRAM...
add() {
  local program path
  for program in "${@:2}"; do
    path=$(PATH=$PATH:/usr/sbin type -P "$program")
    cp -L "$path" "base$1/$program"
    add_libraries "$path"
  done
}

add_shell() {
  add /usr/bin sh bash id find chown chmod cat cp rm mkdir ls sleep setpriv
}

case $name in
  etcd)
    add /usr/local/bin etcd etcdctl
    config='"Cmd": ["/usr/local/bin/etcd"], "WorkingDir": "/var/lib/etcd", "Env": ["PATH=/usr/local/bin:/usr/bin"]'
    ;;
  redis)
    add_shell
    add /usr/local/bin redis-server redis-cli
    ln -s redis-server base/usr/local/bin/redis-sentinel
    mkdir data/data
    config='"Entrypoint": ["docker-entrypoint.sh"], "Cmd": ["redis-server"], "WorkingDir": "/data", "Volumes": { "/data": {} }'
    ;;
  postgres)
    add_shell
    release=$(find /usr/lib/postgresql -mindepth 1 -maxdepth 1 | sort -V | tail -1)
    mkdir -p base/usr/{lib,share}/postgresql data/var/lib/postgresql/data data/run/postgresql
    tar -c --exclude='llvmjit*' --exclude=bitcode -C "$release/.." "${release##*/}" | tar -x -C base/usr/lib/postgresql
    cp -R "/usr/share/postgresql/${release##*/}" base/usr/share/postgresql
    cp -R --parents /usr/share/zoneinfo/{UTC,Etc} base
    add_libraries "$release"/bin/* "$release"/lib/libpqwalreceiver.so
    config='"Entrypoint": ["docker-entrypoint.sh"], "Cmd": ["postgres"], "StopSignal": "SIGINT",
      "Env": ["PATH=/usr/local/bin:/usr/bin:'$release'/bin", "PGDATA=/var/lib/postgresql/data"],
      "Volumes": { "/var/lib/postgresql/data": {} }'
    ;;
  node)
    add_shell
    add /usr/local/bin node
    config='"Cmd": ["node"]'
    ;;
  nats)
    add_shell
    add /usr/local/bin nats-server
    config='"Entrypoint": ["nats-server"]'
    ;;
esac
if [ -e "$here/$name/entrypoint.sh" ]; then install "$here/$name/entrypoint.sh" base/usr/local/bin/docker-entrypoint.sh; fi

tar -cf 1.tar --numeric-owner --owner=0 --group=0 -C base .
(cd data && find . -mindepth 1 -empty | tar -cf ../2.tar --numeric-owner --owner=999 --group=999 -T -)
digest() { echo "sha256:$(sha256sum <"$1" | cut -d' ' -f1)"; }
cat >config.json <<END
{ "architecture": "$(dpkg --print-architecture)", "os": "linux", "config": { $config },
  "rootfs": { "type": "layers", "diff_ids": ["$(digest 1.tar)", "$(digest 2.tar)"] } }
END
echo "[{ \"Config\": \"config.json\", \"RepoTags\": [\"${3:-$name}:latest\"], \"Layers\": [\"1.tar\", \"2.tar\"] }]" >manifest.json
mkdir -p "$(dirname "$archive")"
tar -cf "$archive" manifest.json config.json 1.tar 2.tar
