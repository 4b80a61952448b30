# One sweep on as many pods as there are completions. The results are files on a volume that all pods see:
#   kubectl apply -f kubernetes-indexed-job.yaml
#   kubectl wait --for=condition=complete job/quorum-latency --timeout=1h
#   paxoslab experiment merge /results/shard-*.json --out /results/quorum-latency.json
apiVersion: batch/v1
kind: Job
metadata:
  name: quorum-latency
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  backoffLimit: 6
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: shard
          # An image of yours with Node 26, in whose working directory this package is installed.
          image: paxoslab:latest
          env:
            - name: SHARDS
              value: "2" # completions
          # A pod that is evicted and started again goes on where it was: the cache is on the volume too.
          command:
            - sh
            - -c
            - >-
              npx --no -- paxoslab experiment quorum-latency --seeds 1000 --cache /results/cache
              --shard "$JOB_COMPLETION_INDEX/$SHARDS" --out "/results/shard-$JOB_COMPLETION_INDEX.json"
          resources:
            requests: { cpu: "2", memory: 1Gi }
          volumeMounts:
            - { name: results, mountPath: /results }
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: results
