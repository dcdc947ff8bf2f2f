. /quorate/plugins/linux/lib.sh
compile yarn-ha hadoop quorate.Applications
