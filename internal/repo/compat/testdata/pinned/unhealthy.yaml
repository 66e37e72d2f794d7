# The time for the start ends before the client is healthy.
compose: {file: restarts.compose.yaml, clients: [user], without: [endless, limited, never, quits, unless]}
ready_timeout: 1s
