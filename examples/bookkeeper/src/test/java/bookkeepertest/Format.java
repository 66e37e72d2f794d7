package bookkeepertest;

import org.apache.bookkeeper.client.BookKeeperAdmin;
import org.apache.bookkeeper.conf.ServerConfiguration;

/** Creates the cluster's metadata, as "bookkeeper shell initnewcluster" does. */
final class Format {
    private Format() {}

    public static void main(String[] arguments) throws Exception {
        boolean created = BookKeeperAdmin.initNewCluster(new ServerConfiguration().setMetadataServiceUri(Ledgers.METADATA));
        System.exit(created ? 0 : 1);
    }
}
