package existing;

import org.apache.curator.framework.recipes.locks.TestInterProcessMutex;
import zoobreak.Simulated;

@Simulated(packages = "org.apache.curator.framework.recipes")
class MutexTest extends TestInterProcessMutex {}
