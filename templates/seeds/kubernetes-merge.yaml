# Merges the reports from kubernetes-job.yaml. The job fails if a scenario or a limit fails.
# It leaves the reports in place, so you can run it again. The loop waits for the pod, which has no log until it starts.
#   kubectl delete --ignore-not-found --cascade=foreground job/quorate-report
#   kubectl apply -f kubernetes-merge.yaml
#   until kubectl get job/quorate-report -o jsonpath='{.status.conditions[*].type}' | grep -qE 'Complete|Failed'; do sleep 5; done
#   kubectl logs job/quorate-report
apiVersion: batch/v1
kind: Job
metadata: { name: quorate-report }
spec:
  backoffLimit: 0
  # Fails the job if its pod cannot start.
  activeDeadlineSeconds: 1800
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: quorate
          image: registry.example.com/my-clusters:1
          # Each build of the image has its own directory, so reports on older code are never merged.
          command:
            - sh
            - -c
            - >-
              npx quorate merge-reports /reports/seeds/$(cat /build-id)
          volumeMounts: [{ name: reports, mountPath: /reports }]
      volumes:
        - name: reports
          persistentVolumeClaim: { claimName: reports }
