image: shop:pr
replicaCount: 1
