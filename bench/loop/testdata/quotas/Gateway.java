package quotas;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** An application that leaves every timeout of Spring, Curator and Redis at its default. */
@SpringBootApplication
@EnableScheduling
public class Gateway {
    @Bean(initMethod = "start")
    CuratorFramework curator(@Value("${quotas.zookeeper}") String connectString) {
        return CuratorFrameworkFactory.newClient(connectString, new ExponentialBackoffRetry(1000, 3));
    }
}
