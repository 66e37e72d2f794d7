package billing;

import static org.assertj.core.api.Assertions.assertThat;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import zoobreak.Always;
import zoobreak.Client;
import zoobreak.Eventually;
import zoobreak.Tree;
import zoobreak.Znode;
import zoobreak.ZoobreakTest;

@SpringBootTest(properties = "billing.zookeeper=${ZOOKEEPER}")
class InvoicesTest {
    @Autowired
    private Invoices invoices;

    @ZoobreakTest(clients = 2, seeds = 5)
    void issuesInvoices(Client me) throws InterruptedException {
        while (me.running()) {
            try {
                invoices.issue();
            } catch (Exception e) { // a request would fail, and the service would go on
                System.out.println("no invoice: " + e);
            }
            Thread.sleep(500);
        }
    }

    @Always
    void noNumberTwice(Tree tree) {
        assertThat(tree.children("/invoices")).extracting(Znode::text).doesNotHaveDuplicates();
    }

    /** Without it, a service that always throws would pass. */
    @Eventually
    void someAreIssued(Tree tree) {
        assertThat(tree.children("/invoices")).isNotEmpty();
    }
}
