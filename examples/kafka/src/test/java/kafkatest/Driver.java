package kafkatest;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import zoobreak.Zoobreak;

/** Makes the calls of the workload "log" with Kafka's own clients. */
final class Driver {
    static final String BROKERS = "broker1:9092,broker2:9092,broker3:9092";
    static final TopicPartition PARTITION = new TopicPartition("log", 0);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final KafkaProducer<String, String> producer = new KafkaProducer<>(
        Map.of("bootstrap.servers", BROKERS, "acks", "all", "enable.idempotence", true,
            "request.timeout.ms", 3000, "delivery.timeout.ms", 5000, "max.block.ms", 5000),
        new StringSerializer(), new StringSerializer());
    private final KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
        Map.of("bootstrap.servers", BROKERS, "auto.offset.reset", "earliest", "request.timeout.ms", 3000, "default.api.timeout.ms", 5000),
        new StringDeserializer(), new StringDeserializer());

    /** Kafka's clients find the leader and reconnect by themselves, so one pair serves every host that zoobreak names. */
    public static void main(String[] arguments) throws IOException {
        Driver only = new Driver();
        Zoobreak.drive(host -> only, Map.of("append", (driver, values) -> driver.append(values.get(0)), "read", (driver, none) -> driver.read()));
        System.exit(0);
    }

    private long append(String value) throws ExecutionException, InterruptedException {
        return producer.send(new ProducerRecord<>(PARTITION.topic(), PARTITION.partition(), null, value)).get().offset();
    }

    /** Returns all records up to the high watermark, by offset. */
    private Map<Long, String> read() throws TimeoutException {
        consumer.assign(List.of(PARTITION));
        consumer.seekToBeginning(List.of(PARTITION));
        long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Map<Long, String> records = new TreeMap<>();
        while (consumer.position(PARTITION) < end) {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException("the log was not read to its end");
            }
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
                records.put(record.offset(), record.value());
            }
        }
        return records;
    }
}
