// Eventdoc generates docs/events.schema.json and docs/asyncapi.json. Field descriptions come from
// wire/event.go, and each type's field list from internal/delivery/eventtypes.
//
//	go run ./internal/dev/eventdoc -docs docs -wire wire
package main

//go:generate go run . -docs ../../../docs -wire ../../../wire
