# The dashboard of compose.yaml with two workers that simulate a part of its sweeps, and the Redis server that lists them:
#   openssl rand -hex 32 > deploy/farm.secret
#   docker compose -f deploy/compose.yaml -f deploy/compose.workers.yaml up --build --scale worker=2
# Open http://localhost:5080/sweep. Redis is only in the network of these containers, and needs no password there.
# docs/guide/WORKERS.md explains the settings, and how to use more machines.

services:
  redis:
    image: redis:8
    command: [redis-server, --appendonly, "yes"]
    restart: unless-stopped
    read_only: true
    security_opt: ["no-new-privileges:true"]
    volumes: ["redis:/data"]
  worker:
    image: gossiplab-worker
    build:
      context: ..
      dockerfile: deploy/Dockerfile
      target: worker
    command: [--farm, "redis:redis:6379", --farm-secret-file, /run/secrets/farm]
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    secrets: [farm]
    depends_on: [redis]
  dashboard:
    environment:
      GOSSIPLAB_FARM: redis:redis:6379
      GOSSIPLAB_FARM_SECRET_FILE: /run/secrets/farm
    secrets: [farm]
    depends_on: [redis]

secrets:
  farm:
    file: farm.secret

volumes:
  redis:
