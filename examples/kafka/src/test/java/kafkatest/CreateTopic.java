package kafkatest;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates the topic. zoobreak repeats this until it succeeds. */
final class CreateTopic {
    private CreateTopic() {}

    public static void main(String[] arguments) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", Driver.BROKERS))) {
            admin.createTopics(List.of(new NewTopic(Driver.PARTITION.topic(), 1, (short) 3))).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }
}
