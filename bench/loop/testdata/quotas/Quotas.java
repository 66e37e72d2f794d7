package quotas;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** Counts requests in Redis under the tariff that ZooKeeper names, and publishes the highest count there. */
@Service
public class Quotas {
    static final String TARIFF = "/tariff";
    static final String PEAK = "/peak";

    private final CuratorFramework zk;
    private final StringRedisTemplate redis;
    private final CuratorCache cache;
    private final AtomicLong peak = new AtomicLong();

    Quotas(CuratorFramework zk, StringRedisTemplate redis) {
        this.zk = zk;
        this.redis = redis;
        this.cache = CuratorCache.build(zk, TARIFF);
    }

    @PostConstruct
    void start() { cache.start(); }

    @PreDestroy
    void stop() { cache.close(); }

    public Optional<String> tariff() { return cache.get(TARIFF).map(node -> new String(node.getData(), UTF_8)); }

    public void count(String customer) {
        peak.accumulateAndGet(redis.opsForValue().increment(tariff().orElse("none") + ":" + customer), Math::max);
    }

    @Scheduled(fixedDelay = 3000)
    void publishPeak() throws Exception {
        try {
            if (zk.checkExists().forPath(PEAK) == null) {
                zk.create().forPath(PEAK, "0".getBytes(UTF_8));
            }
            Stat read = new Stat();
            long published = Long.parseLong(new String(zk.getData().storingStatIn(read).forPath(PEAK), UTF_8));
            long own = peak.get();
            if (own > published) {
                zk.setData().withVersion(read.getVersion()).forPath(PEAK, Long.toString(own).getBytes(UTF_8));
            }
        } catch (KeeperException | InterruptedException e) {
            System.out.println("the next round publishes the peak: " + e);
        }
    }
}
