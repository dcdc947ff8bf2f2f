programs:
  Mongod:
    version: { command: mongod --version, at-least: "4.4" }
    workload:
      catch-up: 5s
  Adapter:
    version:
      command: python3 -c 'import pymongo; print("pymongo", pymongo.version)'
      at-least: "4.2"
