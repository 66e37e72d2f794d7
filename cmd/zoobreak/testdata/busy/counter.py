"""Shows how many calls a loop gets to make."""
import select
import time

time.sleep(1)  # until after the fault
for _ in range(80_000):
    select.select([], [], [], 0)
print("zoobreak: fail 80,000 calls")
