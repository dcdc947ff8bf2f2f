. /quorate/plugins/linux/lib.sh
views=/quorate/plugins/hdfs-ha/java/views
major=3
if compgen -G '/quorate/software/hadoop/hadoop-hdfs-2.*' >/dev/null; then major=2; fi
compile hdfs-ha hadoop quorate.Views "$views"/*.java "$views/hadoop-$major"/*.java
