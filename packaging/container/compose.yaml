# For shops that were started with this file. Compose names their volumes after this directory, as in container_shop.

include: [../../compose.yaml]
