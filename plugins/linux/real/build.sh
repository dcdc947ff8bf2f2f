# The keys of all hosts. Nothing outside a run trusts them. Hadoop's JSch reads only PEM.
ssh-keygen -q -t rsa -b 2048 -m PEM -N '' -C quorate -f /quorate/draft/id_rsa
ssh-keygen -q -t ecdsa -N '' -C quorate -f /quorate/draft/host_key
