# Replaces the key stores that Quorate generates for a simulated host with real ones, signed by the authority of build.sh.
# A store whose password is not next to it in the settings stays as it is, and `need_real_stores` refuses it.
settings=$(cat /root/*/conf/{zoo.cfg,java.env,*-env.sh} /root/*/etc/hadoop/*-env.sh 2>/dev/null || true)
[[ $settings == *Store.location* ]] || exit 0

authority=/quorate/built/zookeeper/authority
draft=$(mktemp -d)
trap 'rm -rf "$draft"' EXIT

keytool() { /quorate/jdk/bin/keytool -J-XX:TieredStopAtLevel=1 -noprompt "$@"; }

# The host's names and addresses, as subject alternative names.
alternative_names() {
  awk -v host="$(hostname)" '$0 ~ "[ \t]" host "([ \t]|$)" {
    printf "ip:%s,", $1
    for (at = 2; at <= NF; at++) printf "dns:%s,", $at
  }' /etc/hosts
  echo dns:localhost,ip:127.0.0.1
}

# add_key OPTION...: adds the host's key with its chain of certificates to the store that the options name.
add_key() {
  local entry=(-alias "$(hostname | tr '[:upper:]' '[:lower:]')" "$@")
  keytool -genkeypair -keyalg RSA -dname "CN=$(hostname)" -keypass "$password" "${entry[@]}"
  keytool -certreq "${entry[@]}" |
    keytool -gencert -rfc -alias ca -keystore "$authority.p12" -storepass changeit \
      -startdate 2000/01/01 -validity 18261 -ext "san=$(alternative_names)" >"$draft/signed"
  cat "$draft/signed" "$authority.pem" | keytool -importcert "${entry[@]}"
}

grep -oP 'ssl\.(quorum\.)?\w+Store\.location\s*=\s*[^\s"'\'']+' <<<"$settings" | tr -d ' ' |
  while IFS== read -r key store; do
    grep -qs '^Simulated key store' "$store" || continue
    # The settings of several programs can have the same key, so the password is the first one after the location.
    after=${settings#*"$store"}$'\n'$settings
    password=$(grep -oP -m1 "${key%location}password\\s*=\\s*\\K[^\\s\"']+" <<<"$after" | head -1 || true)
    ((${#password} >= 6)) || continue

    [[ $store == *.jks ]] && type=JKS || type=PKCS12
    options=(-keystore "$draft/store" -storetype "$type" -storepass "$password")
    if grep -q 'PRIVATE KEY' "$store"; then add_key "${options[@]}"; fi
    if grep -q '^Entry: ca ' "$store"; then keytool -importcert -alias ca -file "$authority.pem" "${options[@]}"; fi
    cat "$draft/store" >"$store"
    rm "$draft/store"
  done
