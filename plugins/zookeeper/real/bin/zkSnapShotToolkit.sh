# Stands in for zkSnapShotToolkit.sh, which Maven Central does not have.
. /quorate/plugins/zookeeper/lib.sh
exec "${JAVA[@]}" $JVMFLAGS org.apache.zookeeper.server.SnapshotFormatter "$@"
