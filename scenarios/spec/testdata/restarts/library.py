import random
import time

ID = random.getrandbits(64)
IMPORTED = time.time()
