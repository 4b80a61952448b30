# Grades a class in four pods. `class` is a volume that all pods can write to, with the folder `submissions`,
# and with paxoslab-0.3.0.tgz, which `npm pack` makes in a clone of Paxos Lab.
# Then, on any machine with the volume: paxoslab grade --from reports/*.json --format csv --out grades.csv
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
          image: node:24
          command: ["bash", "-c"]
          args:
            # Pods usually allow no namespaces, so submissions run in QuickJS. Exit code 5 means: graded, but look at the report.
            - >-
              npx --yes --package /class/paxoslab-0.3.0.tgz paxoslab grade /class/submissions --exercise acceptor --seed "$SEED"
              --shard "$JOB_COMPLETION_INDEX/4" --allow-weak-isolation
              --format json --out "/class/reports/$JOB_COMPLETION_INDEX.json" || [ $? -eq 5 ]
          env:
            - name: SEED
              valueFrom:
                secretKeyRef: { name: grading, key: seed }
          volumeMounts:
            - { name: class, mountPath: /class }
      volumes:
        - name: class
          persistentVolumeClaim: { claimName: class }
