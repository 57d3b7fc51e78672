// Package events delivers events in order through the list and stream APIs, webhooks and sinks, and
// executes commands from queue sources. Events are read directly from the shard and catalog
// journals.
//
//   - E1 Reading from a cursor yields no gaps or duplicates.
//   - E2 A webhook gets each event at least once. A failed event is retried independently and
//     blocks no other.
//   - E3 Redemptions never wait for a receiver.
//   - E4 A queue gets each event at least once, in order per code. A permanently rejected event is
//     recorded and skipped. With the pipeline setting, a rejected event can be overtaken.
//   - E5 Tables converge promptly to the current state. Their position commits with their rows.
//   - E6 A source message is executed once, with permanent deduplication, and acknowledged when
//     that is durable.
package events
