"""librdkafka behind a ForeignWriter, which describes the lines that are read and written here.

Takes the bootstrap servers, the transactional id and the transaction timeout in ms.
"""
import sys

import confluent_kafka


def send(producer, topic, partition, timestamp_ms, key, value=None):
    delivered = []
    producer.produce(topic, partition=int(partition), timestamp=int(timestamp_ms), key=key, value=value,
                     on_delivery=lambda error, message: delivered.append((error, message)))
    producer.flush()
    error, message = delivered[0]
    if error:
        raise confluent_kafka.KafkaException(error)
    return message.offset()


def main(bootstrap_servers, transactional_id, timeout_ms):
    producer = confluent_kafka.Producer({
        "bootstrap.servers": bootstrap_servers,
        "transactional.id": transactional_id,
        "transaction.timeout.ms": timeout_ms,
    })
    producer.init_transactions(240)
    print("librdkafka", confluent_kafka.libversion()[0], flush=True)
    steps = {"begin": producer.begin_transaction, "commit": producer.commit_transaction, "abort": producer.abort_transaction}
    for line in sys.stdin:
        command, *fields = line.rstrip("\n").split("\t")
        if command == "send":
            print(send(producer, *fields), flush=True)
        else:
            steps[command]()
            print("done", flush=True)


main(*sys.argv[1:])
