# Judges hw1 in four pods. `class` is a volume that all pods can write to. It holds the semester's folder,
# and paxoslab-0.6.0.tgz, which `npm pack` makes in a clone of Paxos Lab. Afterwards, run this in that folder:
#   npx --yes --package ./paxoslab-0.6.0.tgz paxoslab semester grade hw1 --from grades/hw1/shards/*-of-4.json
apiVersion: batch/v1
kind: Job
metadata:
  name: grade
spec:
  completions: 4
  parallelism: 4
  completionMode: Indexed # each pod finds its number in JOB_COMPLETION_INDEX
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      containers:
        - name: grade
          image: node:26
          workingDir: /class
          command: ["bash", "-c"]
          args:
            # Pods usually allow no namespaces, so submissions run in QuickJS.
            - >-
              npx --yes --package ./paxoslab-0.6.0.tgz paxoslab semester grade hw1 --seed "$SEED"
              --shard "$JOB_COMPLETION_INDEX/4" --allow-weak-isolation
          env:
            - name: SEED
              valueFrom:
                secretKeyRef: { name: grading, key: seed }
          volumeMounts:
            - { name: class, mountPath: /class }
      volumes:
        - name: class
          persistentVolumeClaim: { claimName: class }
