package billing;

import org.apache.curator.framework.CuratorFramework;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.zookeeper.config.CuratorFrameworkFactoryBean;
import org.springframework.integration.zookeeper.lock.ZookeeperLockRegistry;

/** The application's beans. Nothing in it knows of zoobreak. */
@SpringBootApplication
public class Billing {
    @Bean
    CuratorFrameworkFactoryBean curator(@Value("${billing.zookeeper}") String connectString) {
        return new CuratorFrameworkFactoryBean(connectString);
    }

    @Bean
    ZookeeperLockRegistry locks(CuratorFramework zk) {
        return new ZookeeperLockRegistry(zk, "/locks");
    }
}
