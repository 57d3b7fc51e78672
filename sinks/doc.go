// Package sinks hands events over to the queues of a shop, and reads commands from them. It keeps nothing: engine/internal/events
// has the place up to which a queue has come, and tries again.
//
//	sink.go      what a queue is, the systems that there are, and how one is opened
//	source.go    the other way: what comes from a queue
//	nats.go      NATS JetStream; nats_source.go reads it
//	tables.go    the tables that a database gets in place of messages; postgres.go writes them
//	rabbitmq.go  RabbitMQ; rabbitmq_source.go reads it
//	kafka.go     Kafka; kafka_source.go reads it
//
// # Pipelining
//
// The sinks that Open returns also have this method (nats_batch.go, rabbitmq_batch.go, kafka.go):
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
//   - SK1 Publish returns nil only if the queue has the message for good, on as many disks as it was told.
//   - SK2 A message that comes twice has the same id. Where a queue knows ids, it takes it once.
//   - SK3 Nothing connects to an address that Dial refuses, whatever a name or another server of the queue says.
//   - SK4 Tables and the place up to which they are complete change together.
//   - SK5 What a source has read, and nobody has called done, comes again, in its order.
package sinks
