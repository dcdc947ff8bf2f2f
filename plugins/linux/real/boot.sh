# The one service of a host.
/usr/sbin/sshd -E /var/log/sshd.log </dev/null >/dev/null
