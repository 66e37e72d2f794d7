"""Its main thread survives one exception and dies of another, while a second thread goes on."""
import threading
import time
import traceback

print("zoobreak: reachable started", flush=True)
threading.Thread(target=time.sleep, args=[1000]).start()
time.sleep(1)
try:
    raise OSError("taken care of")
except OSError:
    traceback.print_exc()
raise OSError("nobody is in charge")
