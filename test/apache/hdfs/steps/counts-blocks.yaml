name: the NameNode on n2 is in safe mode, and has reports of all its blocks
params: { blocks: { type: int } }
steps:
  - host: c1
    run: curl -s n2:9870/jmx | grep Safemode
    expect:
      contains:
        - The reported blocks ${{ params.blocks }} has reached
        - of total blocks ${{ params.blocks }}.
        - In safe mode extension
    within: 15s
    without: { warning: check/temporary-result, because: safe mode ends after its extension }
