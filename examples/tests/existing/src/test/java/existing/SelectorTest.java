package existing;

import org.apache.curator.framework.recipes.leader.TestLeaderSelectorCluster;
import zoobreak.Simulated;

@Simulated(packages = "org.apache.curator.framework.recipes")
class SelectorTest extends TestLeaderSelectorCluster {}
