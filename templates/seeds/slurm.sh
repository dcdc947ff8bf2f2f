#!/bin/sh
# Runs scenarios with many seeds as a Slurm job array, then merges the reports in a second job.
# It waits for the merge, prints its report, and exits with its status, or with 2 if it did not finish.
# Run it in your project after `npm ci`. The compute nodes need Node and must share this directory.
set -eu
mkdir -p reports

array=$(sbatch --parsable --array=1-8 --cpus-per-task=1 --mem=2G --time=60 --output=reports/%A-%a.log <<'END'
#!/bin/sh
npx quorate run --seeds 1..800 --jobs 1 --shard "$SLURM_ARRAY_TASK_ID/8" \
  --reporter "blob=reports/$SLURM_ARRAY_JOB_ID/$SLURM_ARRAY_TASK_ID.json"
END
) || exit 2
# The job id may be followed by a cluster name.
array=${array%%;*}

log=reports/$array.log
status_file=reports/$array.status
rm -f "$status_file"
echo "The result will be in $log"

# `afterany` also starts the merge if a shard failed.
# For a cancelled job, sbatch exits with 1, as for a failed check. So the job saves the merge's status.
set +e
sbatch --wait --dependency="afterany:$array" --mem=2G --time=10 --output="$log" <<END
#!/bin/sh
npx quorate merge-reports reports/$array
status=\$?
echo "\$status" >"$status_file"
exit "\$status"
END

cat "$log"
status=$(cat "$status_file" 2>/dev/null)
case $status in
  [0-3]) exit "$status" ;;
esac
echo "The merge did not finish. It may have been cancelled, or run out of time or memory." >&2
exit 2
