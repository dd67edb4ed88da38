# deploy/kubernetes with workers that simulate a part of the dashboard's sweeps; docs/guide/WORKERS.md explains the settings.
# openssl rand -hex 32 | kubectl -n gossiplab create secret generic gossiplab-farm --from-file=secret=/dev/stdin
# kubectl -n gossiplab apply -k deploy/kubernetes-workers
# kubectl -n gossiplab scale deployment/gossiplab-worker --replicas 10
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes
  - redis.yaml
  - workers.yaml
patches:
  - path: dashboard.yaml
