duration: 3s
roles:
  - name: app
    count: 1
    command:
      - /usr/bin/python3
      - -uc
      - |
        import os, time
        from kazoo.client import KazooClient
        print('zoobreak: eventually "I am listed" false')
        zk = KazooClient(os.environ["ZOOKEEPER"])
        zk.start()
        zk.create("/a/gone", makepath=True)
        print('zoobreak: within "a task is done" "task 7" 9s')
        time.sleep(8)
        zk.delete("/a/gone")
        print('zoobreak: happened "a task is done" "task 7"')
        print('zoobreak: eventually "I am listed" true')
        time.sleep(1000)
