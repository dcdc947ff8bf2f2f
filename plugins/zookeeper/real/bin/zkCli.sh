# Stands in for zkCli.sh, which Maven Central does not have.
. /quorate/plugins/zookeeper/lib.sh
exec "${JAVA[@]}" -Xmx256m -Dquorate.level=WARN $CLIENT_JVMFLAGS $JVMFLAGS org.apache.zookeeper.ZooKeeperMain "$@"
