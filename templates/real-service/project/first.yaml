# A scenario: a list of steps and their expected results. Run it with `npx quorate run --allow-commands`.
# The processes are real, so it takes about a minute.
