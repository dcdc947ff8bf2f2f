# The one service of a host. Its file sshd_config is that of a simulated host.
# It runs without PAM, which would give each session the variables of /etc/environment.
# It offers the same methods as on Debian and Ubuntu, although no user has a password.
variables=$(grep -sE '^\w+=("[^"]*"|[^ "]*)$' /etc/environment | grep -v ^PATH= | paste -sd ' ')
/usr/sbin/sshd -E /var/log/sshd.log -h /etc/ssh/host_key -o PidFile=/quorate/run/sshd.pid -o KbdInteractiveAuthentication=no \
  -o 'Subsystem=sftp internal-sftp' -o "SetEnv=PATH=$PATH $variables" </dev/null >/dev/null
