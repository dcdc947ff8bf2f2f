# Runs a workload with Hadoop's own client and the files of its host: workload.sh PLUGIN CLASS OPTION...
. /quorate/plugins/linux/lib.sh
use_software hadoop "${HADOOP_CONF_DIR:-$HADOOP_HOME/etc/hadoop}:/quorate/built/$1/helpers.jar"
exec "${JAVA[@]}" -Xmx512m -Dlog4j.configuration=file:/quorate/plugins/hadoop-common/log4j.properties \
  -Dhadoop.root.logger=INFO,console "quorate.$2" "${@:3}"
