# kubectl -n gossiplab port-forward service/gossiplab-dashboard 5080:80
# Then open http://localhost:5080/real and watch gossiplab-0.gossiplab:8080 with the cluster's secret. Before you publish the
# dashboard set GOSSIPLAB_HOSTS, and GOSSIPLAB_PUBLIC or GOSSIPLAB_TEACHER_PASSWORD_FILE: docs/guide/SERVER.md.
apiVersion: v1
kind: Service
metadata:
  name: gossiplab-dashboard
  labels: { app.kubernetes.io/name: gossiplab, app.kubernetes.io/component: dashboard }
spec:
  selector: { app.kubernetes.io/name: gossiplab, app.kubernetes.io/component: dashboard }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gossiplab-dashboard
  labels: { app.kubernetes.io/name: gossiplab, app.kubernetes.io/component: dashboard }
spec:
  replicas: 1 # A lab lives in the memory of one process.
  selector:
    matchLabels: { app.kubernetes.io/name: gossiplab, app.kubernetes.io/component: dashboard }
  template:
    metadata:
      labels: { app.kubernetes.io/name: gossiplab, app.kubernetes.io/component: dashboard }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: dashboard
          image: gossiplab-dashboard
          imagePullPolicy: IfNotPresent
          ports:
            - { name: http, containerPort: 5080 }
          env:
            - { name: sweeps, value: /data/sweeps.db } # Kept as long as the pod; mount a claim there to keep them longer.
            - { name: GOSSIPLAB_KEY_FOLDER, value: /data/keys }
            # The private networks, one of which is that of the pods.
            - { name: GOSSIPLAB_REAL_NETWORKS, value: "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16" }
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 5
          resources:
            requests: { cpu: 250m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: temporary, mountPath: /tmp }
            - { name: sweeps, mountPath: /data }
      volumes:
        - name: sweeps
          emptyDir: {}
        - name: temporary
          emptyDir: {}
