# inboxctl on Kubernetes with Postgres: a migration, workers that KEDA scales, a
# relay and the web UI. site/production.md explains it.
#
# It needs a Secret "inbox" with the keys database-password and ui-token, and an
# image that starts FROM the one of config/Dockerfile and adds your programs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: inbox
data:
  inboxctl.toml: |
    [database]
    url = "postgres://app@postgres/shop"
    # Read for each new connection, so a new password needs no restart. Do not
    # mount it with subPath: Kubernetes does not update such files.
    password_file = "/etc/inbox-secret/password"

    [standard_table]
    name = "inbox_jobs"

    [queue.mails]
    workers = 4
    exec = ["/usr/local/bin/send-mail"]
    drain_timeout = "30s"

    [outbox.orders]
    url = "nats://nats:4222"
---
apiVersion: batch/v1
kind: Job
metadata:
  name: inbox-migrate
spec:
  # A Job's image cannot change, so the finished one makes room for the next.
  ttlSecondsAfterFinished: 60
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: migrate
          image: registry.example.org/shop-jobs:1
          args: [--config, /etc/inbox/inboxctl.toml, migrate]
          volumeMounts:
            - {name: config, mountPath: /etc/inbox}
            - {name: password, mountPath: /etc/inbox-secret, readOnly: true}
      volumes:
        - name: config
          configMap: {name: inbox}
        - name: password
          secret:
            secretName: inbox
            items: [{key: database-password, path: password}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: inbox-workers
spec:
  # No replicas: the ScaledObject below sets them.
  selector:
    matchLabels: {app: inbox-workers}
  template:
    metadata:
      labels: {app: inbox-workers}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9188"}
    spec:
      # More than drain_timeout (30 s) and drain_grace (3 s) together.
      terminationGracePeriodSeconds: 45
      containers:
        - name: workers
          image: registry.example.org/shop-jobs:1
          args: [--config, /etc/inbox/inboxctl.toml,
                 serve, mails, --wait, --monitor, "0.0.0.0:9188"]
          ports:
            - {name: monitor, containerPort: 9188}
          livenessProbe:
            httpGet: {path: /health/live, port: monitor}
          readinessProbe:
            httpGet: {path: /health/ready, port: monitor}
          volumeMounts:
            - {name: config, mountPath: /etc/inbox}
            - {name: password, mountPath: /etc/inbox-secret, readOnly: true}
      volumes:
        - name: config
          configMap: {name: inbox}
        - name: password
          secret:
            secretName: inbox
            items: [{key: database-password, path: password}]
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: inbox-workers
spec:
  scaleTargetRef:
    name: inbox-workers
  # Schedules, pruning and metrics need a running worker.
  minReplicaCount: 1
  maxReplicaCount: 10
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prometheus.monitoring.svc:9090
        # Leaves out the jobs that wait for a limit, an earlier job of their key
        # or the end of a pause. Each pod counts the whole queue.
        query: max(inbox_table_runnable_rows{queue="mails"})
        threshold: "4"  # the workers of one pod
        ignoreNullValues: "false"  # a missing metric is not an empty queue
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: inbox-relay
spec:
  replicas: 2
  selector:
    matchLabels: {app: inbox-relay}
  template:
    metadata:
      labels: {app: inbox-relay}
    spec:
      terminationGracePeriodSeconds: 45
      containers:
        - name: relay
          image: registry.example.org/shop-jobs:1
          args: [--config, /etc/inbox/inboxctl.toml,
                 relay, --wait, --monitor, "0.0.0.0:9188"]
          ports:
            - {name: monitor, containerPort: 9188}
          livenessProbe:
            httpGet: {path: /health/live, port: monitor}
          readinessProbe:
            httpGet: {path: /health/ready, port: monitor}
          volumeMounts:
            - {name: config, mountPath: /etc/inbox}
            - {name: password, mountPath: /etc/inbox-secret, readOnly: true}
      volumes:
        - name: config
          configMap: {name: inbox}
        - name: password
          secret:
            secretName: inbox
            items: [{key: database-password, path: password}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: inbox-ui
spec:
  replicas: 1
  selector:
    matchLabels: {app: inbox-ui}
  template:
    metadata:
      labels: {app: inbox-ui}
    spec:
      containers:
        - name: ui
          image: registry.example.org/shop-jobs:1
          args: [--config, /etc/inbox/inboxctl.toml,
                 ui, --listen, "0.0.0.0:9189"]
          env:
            - name: INBOXCTL_TOKEN
              valueFrom:
                secretKeyRef: {name: inbox, key: ui-token}
          ports:
            - {name: http, containerPort: 9189}
          livenessProbe:
            httpGet: {path: /health/live, port: http}
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
          volumeMounts:
            - {name: config, mountPath: /etc/inbox}
            - {name: password, mountPath: /etc/inbox-secret, readOnly: true}
      volumes:
        - name: config
          configMap: {name: inbox}
        - name: password
          secret:
            secretName: inbox
            items: [{key: database-password, path: password}]
---
apiVersion: v1
kind: Service
metadata:
  name: inbox-ui
spec:
  selector: {app: inbox-ui}
  ports:
    - {name: http, port: 9189, targetPort: http}
