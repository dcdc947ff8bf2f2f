#!/bin/bash
# Sends one request, and prints the reply: request.sh HOST SUBJECT [PAYLOAD]
set -e
payload=${3:-}
exec 3<>"/dev/tcp/$1/4222"
printf 'CONNECT {"verbose":false}\r\nSUB reply.%s 1\r\n' "$HOSTNAME.$$" >&3
printf 'PUB %s reply.%s %d\r\n%s\r\n' "$2" "$HOSTNAME.$$" "${#payload}" "$payload" >&3

until [[ ${line:-} == MSG* ]]; do read -r -t 2 line <&3; done
read -r -t 2 reply <&3
echo "$reply"
[[ $reply != *'"error"'* ]]
