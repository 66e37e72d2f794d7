compose: {file: rule-containers.compose.yaml, clients: [user], once: [job]}
