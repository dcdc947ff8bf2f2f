# Stands in for zkTxnLogToolkit.sh, which Maven Central does not have.
. /quorate/plugins/zookeeper/lib.sh
exec "${JAVA[@]}" $JVMFLAGS org.apache.zookeeper.server.persistence.TxnLogToolkit "$@"
