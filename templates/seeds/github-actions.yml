# Runs scenarios with 800 new seeds on eight machines each week, and merges the results.
# Copy it to .github/workflows/seeds.yml.
name: seeds
on:
  schedule: [{ cron: "0 3 * * 6" }]
  workflow_dispatch:

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix: { shard: [1, 2, 3, 4, 5, 6, 7, 8] }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: |
          last=$((${{ github.run_number }} * 800))
          npx quorate run --seeds "$((last - 799))..$last" --shard ${{ matrix.shard }}/8 --reporter blob=reports/${{ matrix.shard }}.json
      - uses: actions/upload-artifact@v7
        if: always()
        with: { name: "report-${{ matrix.shard }}", path: reports, overwrite: true }

  report:
    needs: run
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: { path: reports, pattern: "report-*", merge-multiple: true }
      - run: npx quorate merge-reports reports
