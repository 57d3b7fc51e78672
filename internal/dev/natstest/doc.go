// Package natstest runs a NATS server with JetStream in a separate process, so that tests can kill it.
// It builds the version in go.mod.
package natstest
