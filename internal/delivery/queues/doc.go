// Package queues publishes events to NATS JetStream, RabbitMQ and Kafka, reads commands from them,
// and replicates tables to PostgreSQL. It is stateless: engine/internal/events tracks positions and
// retries.
//
// # Pipelining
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
