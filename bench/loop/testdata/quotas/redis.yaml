roles:
  - name: redis
    server: true
    command: redis-server --protected-mode no
