# Assesses your own files in a pull request, and fails for what is worse than on its base branch, or not known.
name: assess

on:
  pull_request:
    # If your files come to refer to others, add those here.
    paths:
      - own-paths

jobs:
  assess:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      QUORATE_RUN_CACHE: /tmp/quorate-runs
    steps:
      - uses: actions/checkout@v6
      - uses: actions/checkout@v6
        with:
          ref: ${{ github.base_ref }}
          path: base
      - run: own-move
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm install
      # The stored runs of earlier jobs, so that only new runs cost time.
      - uses: actions/cache/restore@v5
        with:
          path: ${{ env.QUORATE_RUN_CACHE }}
          key: quorate-runs-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: quorate-runs-
      - run: |
          # If the base branch lacks the files, as after a move, each failure must be survived or accepted.
          if test -e own-base; then
            npx quorate assess own-files --against own-base \
              --reporter pretty --reporter markdown=comment.md
          else
            npx quorate assess own-files --no-advice --reporter pretty --reporter markdown=comment.md
          fi
      - if: always()
        uses: actions/cache/save@v5
        with:
          path: ${{ env.QUORATE_RUN_CACHE }}
          key: quorate-runs-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always() && hashFiles('comment.md') != ''
        run: cat comment.md >> "$GITHUB_STEP_SUMMARY"
