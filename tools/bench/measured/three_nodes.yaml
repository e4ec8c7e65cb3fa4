cmapsim: 1
cluster: {nodes: 3}
