// Package events tells others what has happened, in its order: a list, a stream, and webhooks. The journals of the
// shards and the catalog are the source; nothing is kept twice.
//
//   - E1 Whoever reads on from a cursor misses nothing and gets nothing twice.
//   - E2 A webhook gets each event at least once. One that is refused waits by itself, and holds up no other:
//     webhooks_line.go.
//   - E3 No redemption waits for a receiver.
//   - E4 A queue gets each event at least once, those of one code in their order. One that it will never take is noted, and
//     holds up no other. With the pipeline setting, a rejected event can be overtaken.
//   - E5 Tables have each thing as it is now, soon after it has changed. Their place is written with their rows.
//   - E6 A message of a source is carried out once, for good, and the queue is told when that is durable.
//
// It stands on offers.
//
// # Files
//
// The list, and what it has:
//
//	list.go              GET /v1/events and the stream, in order. What an event says: offers/render_event.go
//	custom_event.go      events that a shop sends: what a customer did there
//
// Webhooks:
//
//	webhooks.go          makes and changes webhooks: which events they get
//	webhooks_secrets.go  which secrets sign, and how long a former one does
//	webhooks_line.go     when an event is sent again (retry) or given up, and when a webhook is disabled
//	webhooks_send.go     sends one event; webhooks_state.go how far a webhook has come, and its last deliveries
//
// Queues and tables (sinks):
//
//	sinks.go             makes and changes sinks; sends old events again
//	sinks_line.go        reads events in batches, and records failures
//	sinks_publish.go     sends a batch: pipelining and ordering
//	lag.go               lag metrics of sinks, webhooks and sources
//	sinks_state.go       how far a sink has come, and what was refused
//	tables.go            writes tables of a database
//	tables_touched.go    what has changed and is written anew
//	tables_rows.go       which rows and columns a table gets
//	sources.go           queues that commands come from: makes and changes them
//	sources_line.go      reads them in order, and tells the queue what was taken
//	sources_order.go     which message waits for which
//	sources_message.go   carries out one message: what it may say, and what it is known by
//	dead_letters.go      messages that are no command, with the reason
//	trial.go             test events, by which somebody sees whether webhooks and sinks get events
//	serving.go           what webhooks and sinks have in common: who sends, and which events
//	events.go            the type Events; work.go what the leader does
package events
