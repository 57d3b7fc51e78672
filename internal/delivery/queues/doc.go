// Package queues publishes events to NATS JetStream, RabbitMQ and Kafka, reads commands from them,
// and replicates tables to PostgreSQL. It is stateless: engine/internal/events tracks positions and
// retries.
//
// # Pipelining
//
// The sinks that Open returns also have this method:
//
//	PublishBatch(ctx context.Context, batch []*Message, confirmed []bool, mayReorder bool) error
//
// It sends a non-empty batch without waiting for each confirmation, and sets confirmed[i] if the
// broker has stored batch[i]. Unless mayReorder is set, it sends only messages that cannot overtake
// a rejected one with the same key, possibly none. The caller passes the rest to Publish, which
// reports the cause of a rejection. After an error, close the sink. Calls must not overlap.
//
// # Invariants
//
//   - SK1 Publish returns nil only once the broker has stored the message durably, with its
//     configured replication.
//   - SK2 A redelivered message keeps its ID, so brokers that deduplicate store it once.
//   - SK3 No connection is made to an address that Dial rejects, even through DNS or broker
//     discovery.
//   - SK4 Tables and their position are updated atomically.
//   - SK5 Messages received but not acknowledged with Done are redelivered in order.
package queues
