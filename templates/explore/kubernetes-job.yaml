# Explores a cluster in eight pods. Each pod writes its report to the volume `reports`.
# Build the image with ../kubernetes/Dockerfile, and create the volume with ../kubernetes/reports-volume.yaml.
#   kubectl delete --ignore-not-found --cascade=foreground job/quorate-explore
#   kubectl apply -f kubernetes-job.yaml
#   kubectl wait --for=condition=complete --timeout=1h job/quorate-explore
# Once it is complete, follow the instructions in kubernetes-merge.yaml.
apiVersion: batch/v1
kind: Job
metadata: { name: quorate-explore }
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: quorate
          image: registry.example.com/my-clusters:1
          # The merge job reports findings, so only a missing report fails the pod.
          command:
            - sh
            - -c
            - >-
              report=/reports/explore/$(cat /build-id)/$JOB_COMPLETION_INDEX.json;
              npx quorate explore cluster.yaml --runs 8000 --jobs 1 --shard $((JOB_COMPLETION_INDEX + 1))/8
              --reporter json=$report; test $? -lt 2 && test -s $report
          resources: { requests: { cpu: "1", memory: 2Gi } }
          volumeMounts: [{ name: reports, mountPath: /reports }]
      volumes:
        - name: reports
          persistentVolumeClaim: { claimName: reports }
