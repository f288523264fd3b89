# A shop with one container for each replica. `docker compose up` compiles it, and opens it at http://127.0.0.1:8010.
#
# The replicas find each other by the names in packaging/container/env.cfg. Each has a volume of its own, and they share only the
# secrets. docs/server/containers.md has the details.

x-replica: &replica
  image: bookend:shop
  pull_policy: never
  restart: unless-stopped
  # A catalog hands over when it is stopped, and every replica finishes its requests.
  stop_grace_period: 15s
  healthcheck: { test: [CMD, /bookend, status, --here], interval: 10s, start_period: 30s }
  environment: [NO_MIGRATION_BACKUP]
  depends_on:
    create: { condition: service_completed_successfully }

x-secrets: &secrets shop:/data/shared
x-settings: &settings ./packaging/container/env.cfg:/etc/bookend/env.cfg:ro

services:
  # Creates the secrets and the opening stock of a new shop, and exits.
  create:
    build: .
    image: bookend:shop
    pull_policy: never
    command: [create]
    environment: [NO_MIGRATION_BACKUP]
    healthcheck: { disable: true }
    # A new volume gets its owner from the image's directory /shared.
    volumes: [cataloga:/data, *secrets, *settings, shop:/shared]

  proxy:
    image: docker.io/library/caddy:2.11
    restart: unless-stopped
    ports: ["127.0.0.1:8010:8010"]
    volumes: [./packaging/container/Caddyfile:/etc/caddy/Caddyfile:ro]

  frontend:
    <<: *replica
    command: [frontend, serve, --name, frontend, --print-link]
    volumes: [frontend:/data, *secrets, *settings]

  frontendb:
    <<: *replica
    command: [frontend, serve, --name, frontendB]
    volumes: [frontendb:/data, *secrets, *settings]

  cataloga:
    <<: *replica
    command: [catalog, serve, --name, catalogA]
    volumes: [cataloga:/data, *secrets, *settings]

  catalogb:
    <<: *replica
    command: [catalog, serve, --name, catalogB]
    volumes: [catalogb:/data, *secrets, *settings]

  ordera:
    <<: *replica
    command: [order, serve, --name, orderA]
    volumes: [ordera:/data, *secrets, *settings]

  orderb:
    <<: *replica
    command: [order, serve, --name, orderB]
    volumes: [orderb:/data, *secrets, *settings]

  carta:
    <<: *replica
    command: [cart, serve, --name, cartA]
    volumes: [carta:/data, *secrets, *settings]

  cartb:
    <<: *replica
    command: [cart, serve, --name, cartB]
    volumes: [cartb:/data, *secrets, *settings]

  cartc:
    <<: *replica
    command: [cart, serve, --name, cartC]
    volumes: [cartc:/data, *secrets, *settings]

  # `EXTRA_CARTS=2` in the file .env adds two cart replicas, which the others find in ZooKeeper. Compose can't give each a named
  # volume, so each has a directory in this one.
  cart:
    <<: *replica
    command: [cart, serve, --name, auto, --extra-carts, "${EXTRA_CARTS:-0}"]
    volumes: [cart:/data, *secrets, *settings]
    scale: ${EXTRA_CARTS:-0}

  zookeeper:
    image: docker.io/library/zookeeper:3.9
    restart: unless-stopped

volumes:
  # The secrets.
  shop:
  frontend:
  frontendb:
  cataloga:
  catalogb:
  ordera:
  orderb:
  carta:
  cartb:
  cartc:
  cart:
