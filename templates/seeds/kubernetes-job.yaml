# Runs scenarios with many seeds in eight pods. Each pod writes its report to the volume `reports`.
# Build the image with ../kubernetes/Dockerfile, and create the volume with ../kubernetes/reports-volume.yaml.
# This command runs the Job and then the merge, and exits with the merge's status:
#   sh ../kubernetes/run-jobs.sh kubernetes-job.yaml kubernetes-merge.yaml
apiVersion: batch/v1
kind: Job
metadata: { name: quorate-seeds }
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 1
  # Fails the job if its pods cannot start. Raise it if a shard needs more than an hour.
  activeDeadlineSeconds: 3600
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: quorate
          image: registry.example.com/my-clusters:1
          # The merge job reports failed scenarios, so only a missing report fails the pod.
          command:
            - sh
            - -c
            - >-
              report=/reports/seeds/$(cat /build-id)/$JOB_COMPLETION_INDEX.json;
              npx quorate run --seeds 1..800 --jobs 1 --shard $((JOB_COMPLETION_INDEX + 1))/8
              --reporter blob=$report; test $? -lt 2 && test -s $report
          resources: { requests: { cpu: "1", memory: 2Gi } }
          volumeMounts: [{ name: reports, mountPath: /reports }]
      volumes:
        - name: reports
          persistentVolumeClaim: { claimName: reports }
