# yaml-language-server: $schema=./schemas/cluster.json
#
# Every run reads the Compose file. `npx quorate explain cluster.yaml` shows its services with your additions.
