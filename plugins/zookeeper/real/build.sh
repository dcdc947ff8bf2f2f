. /quorate/plugins/linux/lib.sh

variant=since-3.6
compgen -G '/quorate/software/zookeeper/zookeeper-3.[45].*' >/dev/null && variant=before-3.6
compile zookeeper zookeeper quorate.Agent "/quorate/plugins/zookeeper/java/$variant"/*.java

# The authority that signs the key stores of all hosts. It protects nothing outside a run.
authority=(-alias ca -keystore /quorate/draft/authority.p12 -storepass changeit)
/quorate/jdk/bin/keytool -genkeypair -keyalg RSA -dname 'CN=Lab CA,O=Quorate' -ext bc:c \
  -startdate 2000/01/01 -validity 18261 "${authority[@]}"
/quorate/jdk/bin/keytool -exportcert -rfc -file /quorate/draft/authority.pem "${authority[@]}"
