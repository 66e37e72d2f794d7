compose: {file: containers.compose.yaml, clients: [user]}
