// Package eventtypes lists the data fields and an example for each event type. It is the source of
// docs/events.schema.json and of test events.
package eventtypes
