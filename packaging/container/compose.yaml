# A shop with one container for each replica, after `packaging/container/build`:
#
#   docker compose -f packaging/container/compose.yaml up
#
# The shop is at http://127.0.0.1:8010. `--scale cart=2` adds two cart replicas to the three that have names; the others find them
# in ZooKeeper. Before you take them away again, `bookend cart layout --remove cartD --remove cartE` gives their share to the others.
# All containers share a volume with the data and the secrets, as processes on one machine do. On several machines,
# use `bookend up` (docs/server/machines.md).

x-replica: &replica
  restart: unless-stopped
  volumes: [shop:/data, ./env.cfg:/etc/bookend/env.cfg:ro]
  depends_on:
    cataloga: { condition: service_healthy }

services:
  # The shop begins here, with its opening stock.
  cataloga:
    image: bookend:shop
    command: [run, --here]
    restart: unless-stopped
    healthcheck: { test: [CMD, /bookend, status, --here], interval: 2s, start_period: 30s }
    volumes: [shop:/data, ./env.cfg:/etc/bookend/env.cfg:ro]
    networks: { shop: { ipv4_address: 172.31.7.20 } }

  frontend:
    <<: *replica
    image: bookend:frontend
    command: [--name, frontend]
    ports: ["127.0.0.1:8010:8010"]
    networks: { shop: { ipv4_address: 172.31.7.10 } }

  frontendb:
    <<: *replica
    image: bookend:frontend
    command: [--name, frontendB]
    ports: ["127.0.0.1:8020:8010"]
    networks: { shop: { ipv4_address: 172.31.7.11 } }

  catalogb:
    <<: *replica
    image: bookend:catalog
    command: [--name, catalogB]
    networks: { shop: { ipv4_address: 172.31.7.21 } }

  ordera:
    <<: *replica
    image: bookend:order
    command: [--name, orderA]
    networks: { shop: { ipv4_address: 172.31.7.30 } }

  orderb:
    <<: *replica
    image: bookend:order
    command: [--name, orderB]
    networks: { shop: { ipv4_address: 172.31.7.31 } }

  carta:
    <<: *replica
    image: bookend:cart
    command: [--name, cartA]
    networks: { shop: { ipv4_address: 172.31.7.40 } }

  cartb:
    <<: *replica
    image: bookend:cart
    command: [--name, cartB]
    networks: { shop: { ipv4_address: 172.31.7.41 } }

  cartc:
    <<: *replica
    image: bookend:cart
    command: [--name, cartC]
    networks: { shop: { ipv4_address: 172.31.7.42 } }

  cart:
    <<: *replica
    image: bookend:cart
    command: [--name, auto]
    scale: 0
    networks: [shop]

  zookeeper:
    image: docker.io/library/zookeeper:3.9
    restart: unless-stopped
    networks: { shop: { ipv4_address: 172.31.7.50 } }

volumes:
  shop:

networks:
  shop:
    # Replicas without an address of their own get one of the upper half. env.cfg names the gateway as a trusted proxy.
    ipam: { config: [{ subnet: 172.31.7.0/24, ip_range: 172.31.7.128/25, gateway: 172.31.7.1 }] }
